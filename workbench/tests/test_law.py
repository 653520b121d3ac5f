"""The section "The law": replies that raise questions, assumptions, files and Chinese."""

from tests.support.workbench.checks import accessibility_findings, downloaded, text_of
from tests.support.workbench.tasks import ENTRY_COUNTS, FILING_IN_AN_OUTAGE, SALE_ABROAD, open_link

STATUS = FILING_IN_AN_OUTAGE.replace("MT", "KE").replace("outcome: filing", "status: {right: nova, as_of: 2028-01-01}")


def test_a_reply_raises_the_next_question_and_the_saved_file_can_be_dropped_on_the_story(user, tmp_path):
    assert "2 rules are not on file" in open_link(user, STATUS)
    user.press("Yes, before registration", "#law-KE")
    user.answer()
    user.press("60 days", "#law-KE")
    user.answer()
    user.press("Other…", "#law-KE")
    user.type("Another value", "seven", "#law-KE")
    assert user.see("#law-KE .problem")
    user.type("Another value", "7 years", "#law-KE")
    user.answer()
    user.press("Yes", "#law-KE")
    assert "2033" in (answer := user.answer())
    name, text = downloaded(user, "Save the rules for Kenya as an office file")

    user.start_again()
    open_link(user, STATUS)
    (tmp_path / name).write_text(text, encoding="utf-8")
    user.give("Choose a file", tmp_path / name)
    user.see(".headline .assumed")
    assert user.answer() == answer
    assert "assume: {KE: KE.yaml}" in text_of(user)


def test_any_rule_can_be_assumed_for_all_offices_and_reads_in_chinese(page, user):
    open_link(user, SALE_ABROAD)
    user.press("+ Assumption")
    user.press(ENTRY_COUNTS)
    findings = accessibility_findings(page)
    user.press("Yes")
    assert "CNIPA" in user.answer().partition(".")[0]

    user.press("中文")
    law = user.read("#law")
    findings += accessibility_findings(page)
    user.press("English")
    assert [words for words in ("所有局", "假定", "商标的转让是否必须登记") if words not in law] == []
    assert findings == []
