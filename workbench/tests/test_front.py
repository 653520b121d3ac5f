"""The front page, its search, "Start your own", the advice form and the examples of certificates."""

import re

import pytest

import ipchain
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.tools.findings.shown import localize_findings
from tests.support.report.page_reader import BROKEN_WORDS
from tests.support.workbench.checks import accessibility_findings, is_wider_than_the_screen
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link
from tests.support.workbench.users import BUILT_QUESTIONS, PHONE, SITE, Keyboard, resize

LISTED = "() => [...document.querySelectorAll('.all a')].map((one) => one.hash.slice(1))"
OFFERED = "() => [...document.querySelectorAll('[role=option]')].map((one) => one.innerText.split(/\\s*\\n\\s*/))"
KEPT = "() => localStorage[Object.keys(localStorage).find((key) => key.endsWith(`:${history.state.id}`))]"


def found(user, sought):
    user.type("Search", sought)
    return set(user.run(LISTED))


def list_gallery_scenarios(finding):
    names = {name.rpartition("/")[2] for name, _ in list_shipped_scenarios()}
    return [name for name in finding.scenarios if name in names]


def begin(user, question):
    user.press("Start your own")
    user.page.locator(f"[href='#/start/{question}']").click()
    user.cost += 1
    user.see(".form")


# ---- front page ---------------------------------------------------------------------------------


def test_every_finding_has_its_figure_and_opens_its_story_and_the_limits_stand_beside_them(page, user):
    content = localize_findings("en")
    findings = [content.first_finding, *(one for stream in content.remaining_streams for one in stream.findings)]
    claims = user.run("() => [...document.querySelectorAll('.finding h3 a')].map((one) => [one.innerText, one.hash])")

    assert claims.pop(1 + len(content.streams[0].findings))[1] == "#/harmonisation"
    assert claims == [[finding.claim, f"#{list_gallery_scenarios(finding)[0]}"] for finding in findings]
    assert page.locator(".finding svg").count() == sum(finding.table is None for finding in findings)
    assert page.locator(".first-finding tbody tr").count() == len(content.first_finding.table.rows)
    assert user.read(".limits p").splitlines() == list(localize_findings("en").not_shown)
    assert accessibility_findings(page) == []


def test_the_scenarios_of_every_finding_are_listed_if_they_were_built(user):
    content = localize_findings("en")
    findings = [content.first_finding, *(finding for stream in content.streams for finding in stream.findings)]
    names = {name for finding in findings for name in list_gallery_scenarios(finding)} & set(user.run(BUILT_QUESTIONS))

    assert names
    assert names <= set(user.run(LISTED))


def test_the_briefing_follows_the_language(page, user):
    addresses = []
    for other in ("中文", "English"):
        addresses.append(page.locator("[href*=briefing]").get_attribute("href"))
        user.press(other)

    names = [re.search(r"briefing\.\w+\.html", one)[0] for one in addresses]
    assert names == ["briefing.en.html", "briefing.zh.html"]
    assert all((SITE / name).is_file() for name in names)


def test_a_story_is_found_by_typing_germany(page, user):
    built = set(user.run(BUILT_QUESTIONS))
    scenarios = built & {name.rpartition("/")[2] for name, _ in list_shipped_scenarios()}
    with_dpma = {name for name in scenarios if "DE" in [office.code for office in ipchain.load(name).value.offices]}

    assert with_dpma <= found(user, "Germany") < built
    assert accessibility_findings(page) == []
    user.press("Does the Swiss office, asked by customs, accept a certificate for goods whose mark has been cancelled?")
    assert "DPMA" in user.see(".question")
    assert user.cost == 2
    page.go_back()
    assert "priority-outage" not in user.wait(LISTED), "Back returns to what was found"


@pytest.mark.parametrize(
    ("sought", "one", "not_this"),
    [
        ("德国", "goods-at-customs", "priority-outage"),
        broad("优先权", "priority-outage", "cable-cut"),
        broad("优先权停机", "priority-outage", "goods-at-customs"),
        ("priority downtime", "priority-outage", "goods-at-customs"),
        broad("japan PRIORITY", "priority-outage", "cable-cut"),
        broad("licenses", "cable-cut", "a-third-stays-away"),
        broad("trademark", "goods-at-customs", "a-third-stays-away"),
        broad("trademark", "goods-at-customs", "double-sale"),
        broad("patent", "double-sale", "goods-at-customs"),
        broad("united kingdom", "goods-at-customs", "priority-outage"),
        ("lamps", "goods-at-customs", "cable-cut"),
        ("DE", "goods-at-customs", "a-third-stays-away"),
        broad("UK", "goods-at-customs", "priority-outage"),
        ("estonia", "three-offices", "priority-outage"),
    ],
)
def test_the_search_knows_titles_descriptions_tags_and_countries_in_both_languages(user, sought, one, not_this):
    names = found(user, sought)

    assert one in names
    assert not_this in set(user.run(BUILT_QUESTIONS)) - names


def test_the_words_that_the_search_suggests_are_found(user):
    suggested = user.run("() => Object.values(SITE.words).map((one) => one.page['search-for'])")

    assert [word for one in suggested for word in re.split(r"[:,\uff1a、] ?", one)[1:] if not found(user, word)] == []


def test_a_search_without_a_match_offers_a_story_of_ones_own(user):
    assert found(user, "<b>zebra(") == set()
    user.press("Start your own →")

    assert user.see(".start li")


def test_a_topic_that_is_not_modelled_is_named_above_the_nearest_scenarios(page, user):
    assert found(user, "GDPR")
    assert "not modelled" in user.read(".term.uncovered")
    assert "Nearest scenarios" in user.read(".count")
    assert accessibility_findings(page) == []


def test_a_worked_case_is_found_and_runs_without_becoming_ones_own(user):
    user.type("Search", "geographical indications")
    user.page.locator(".cases [href='#in-gi-no-dealings']").click()

    user.see(".question")
    assert user.answer()
    assert user.run(KEPT) is None


def test_on_a_phone_the_questions_are_folded_by_stream(page, user):
    resize(page, PHONE)
    user.wait("() => !document.querySelector('.all details[open]')")

    assert page.locator(".all summary").count() == 4
    assert not is_wider_than_the_screen(user)
    user.type("Search", "customs")
    assert page.locator("[href='#goods-at-customs']").first.is_visible()


def test_on_a_phone_no_table_breaks_inside_a_word(page, user):
    resize(page, PHONE)

    assert "USPTO" in user.read(".finding th")
    assert user.run(BROKEN_WORDS) == []


# ---- start your own -----------------------------------------------------------------------------


def test_from_an_empty_page_one_learns_when_a_german_mark_expires(page, user):
    begin(user, "status")
    for key in (*"SAFARI", "Tab", *"ge"):
        page.keyboard.press(key)
    offered, findings = user.run(OFFERED), accessibility_findings(page)
    page.keyboard.press("Enter")

    assert "January 2036" in user.answer()
    assert user.cost == 2, "and ten keys"
    assert page.locator(".off [data-brief='14 Dec 2035']").count() == 1, "the day of a row that is off fits its column"
    assert offered[:2] == [["Germany DPMA", "law on file"], ["Georgia", "law not on file"]]
    assert not any("Democratic" in name for name, _ in offered)
    assert findings == []


def test_that_can_be_done_by_keyboard_on_a_phone_and_any_name_stays_text(page):
    resize(page, PHONE)
    user, name = Keyboard(page), '<i>$office: "#1"'
    user.press("Start your own")
    user.press("Who owns a mark at an office on a day?")
    user.type("a mark", name)
    page.keyboard.type("日本")
    assert not is_wider_than_the_screen(user)
    page.keyboard.press("Enter")

    assert "Baobab" in user.answer()
    asked = ipchain.run(ipchain.load_text(user.run(KEPT), "mine")).answer.questions[0].question.en
    assert name in asked
    assert "Japan" in asked


@pytest.mark.parametrize(
    ("typed", "first"),
    [
        ("GE", "Georgia"),
        ("cote d", "Ivoire"),
        broad("uk", "United Kingdom UKIPO"),
        broad("south korea", "KIPO"),
        broad("eu", "EUIPO"),
    ],
)
def test_the_slot_finds_an_office_by_country_code_or_name(page, user, typed, first):
    begin(user, "power")
    page.keyboard.type(typed)

    assert first in user.run(OFFERED)[0][0]


def test_a_form_takes_keys_from_the_moment_that_it_is_shown(user):
    """A browser tells of a new address twice, by `popstate` and by `hashchange`. Keys can come in between."""
    user.press("Start your own")
    user.see(".start li")

    focused = user.run(
        """() => new Promise((resolve) => {
          new MutationObserver((_, observer) => {
            if (!document.querySelector(".form")) return;
            observer.disconnect();
            resolve(document.activeElement.role);
          }).observe(document.body, { childList: true, subtree: true });
          document.querySelector("[href='#/start/power']").click();
        })"""
    )

    assert focused == "combobox"


def test_a_country_that_does_not_exist_starts_nothing(page, user):
    begin(user, "power")
    page.keyboard.type("Soviet Union\n")

    assert user.run(OFFERED) == []
    assert user.see(".form [role=status]:not(:empty)")


def test_another_country_in_the_question_moves_the_story_and_one_in_a_step_joins_it(page, user):
    begin(user, "status")
    page.keyboard.type("DE\nGermany\n")
    user.answer()
    page.locator(".ask [role=combobox]").click()
    page.keyboard.type("Norway\n")
    user.answer()
    moved = ipchain.load_text(user.run(KEPT), "mine").value
    page.locator("#steps-0 [role=combobox]").click()
    page.keyboard.type("Kenya")
    offered, findings = user.run(OFFERED), accessibility_findings(page)
    page.keyboard.press("Enter")
    user.answer()
    joined = ipchain.load_text(user.run(KEPT), "mine").value
    user.press("Undo")

    assert "NIPO" in moved.title
    assert [office.code for office in moved.offices] == ["NO", "EM", "GB"]
    assert (moved.steps[0].act.at_office, moved.steps[0].act.words, moved.ask[0].at_office) == ("NO", "DE", "NO")
    assert (offered, findings) == ([["Kenya", "law not on file"]], [])
    assert (joined.offices[-1].code, joined.steps[0].act.at_office) == ("KE", "KE")
    assert "KE" not in user.run(KEPT), "one Undo takes back both"


def test_the_members_of_a_consortium_are_found_by_country(user):
    user.press("Get advice")
    user.press("Choose…")
    user.type("Search", "Germany")

    assert user.read(".ticks label").split("\n") == ["DE", "DPMA", "Germany", "law on file"]


def test_a_second_story_does_not_replace_the_first(page, user):
    names = []
    for _ in range(2):
        begin(user, "decision")
        page.keyboard.type("Kenya\n")
        user.answer()
        names.append(page.url.partition("#")[2].partition("/")[0])
        user.go("")
        user.see(".front")

    assert names[0] != names[1]
    assert {f"#{name}" for name in names} <= {entry.get_attribute("href") for entry in page.locator(".yours a").all()}


# ---- advice and certificates --------------------------------------------------------------------


def test_the_advice_form_has_each_heading_once_and_writes_a_key_into_its_own_group(user):
    user.press("Get advice")
    headings = user.see(".needs h2").splitlines()
    user.type("turnout", "60 %")

    assert len(headings) == len(set(headings)) > 2
    assert re.search(r"^voters: \{turnout: 60 %\}", user.run(KEPT), re.MULTILINE)
    assert not re.search(r"[a-z]_[a-z]|'", user.read(".needs"))
    user.press("Clear: How offices vote")
    assert user.run(KEPT) is None, "the text is the shipped one again"


def test_advice_names_the_candidate_on_trial_and_then_has_its_answer_and_its_report(user):
    user.go(link("filings: {DE: 9, FR: 9}\n"))
    user.press("Get advice")
    user.wait("() => /Testing:/.test(document.querySelector('.status')?.innerText)")
    assert not user.read("progress"), "nobody knows how many runs will follow"

    assert user.answer()
    user.press("Show the advice")
    user.see(".page iframe")


def test_the_examples_of_certificates_are_checked_and_lead_to_a_story(page, user):
    user.press("Verify a certificate")
    user.press("Try an example")
    assert "NOVA" in user.see("[data-verdict=demonstration]")
    user.press("Try a forged one")
    user.see("[data-verdict=not-genuine]")
    assert accessibility_findings(page) == []

    page.locator(".further a").click()
    assert "#goods-at-customs" in page.url
