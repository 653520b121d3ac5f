"""An answer stands only beside the scenario that gave it, and "What changed" names only what the user changed."""

import pytest

from ipchain.scenario.files import find_scenario
from tests.support.paths import ROOT
from tests.support.workbench.checks import accessibility_findings, rewrite
from tests.support.workbench.stories import SHORT_CABLE_CUT
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link, open_link
from tests.support.workbench.users import PHONE, resize

RESULTS = ".headline, .because, .also, .measures, .comparison, .expectations, .outcome, iframe, .head .now *"


def list_results(user):
    return user.page.locator(RESULTS).filter(visible=True).all_inner_texts()


def search(user, query):
    user.go("")
    user.page.locator("[type=search]").fill(query)


@pytest.mark.parametrize("name", ["cable-cut", broad("a-third-stays-away")])
def test_a_scenario_with_an_error_has_no_answer_until_it_is_mended(user, name):
    user.go(name)
    answer = user.answer()
    rewrite(user, lambda text: f"{text}zebra: 1\n")
    user.see(".problem")
    assert list_results(user) == []

    user.press("Report")
    assert "zebra" in user.see(".problem")
    assert list_results(user) == []
    user.press("Scenario")
    user.press("Undo")
    assert user.answer() == answer


def test_the_top_of_a_phone_says_that_there_is_an_error_instead_of_the_answer(user):
    resize(user.page, PHONE)
    user.go("cable-cut")
    user.type("When: step 4", "5m")
    user.see(".problem")
    user.run("() => scrollTo(0, document.body.scrollHeight)")

    assert "Fix the error" in user.see(".head")
    assert list_results(user) == []


def test_after_a_reload_the_page_asks_for_a_dropped_register_and_shows_no_other_answer(user, tmp_path):
    register = tmp_path / "office-joins.csv"
    register.write_bytes((ROOT / "scenarios/use-cases" / register.name).read_bytes().replace(b"BOREALIS", b"KESTREL"))
    user.go("office-joins")
    user.see(".question")
    user.give("Choose a file", register)
    user.see(".what-changed")
    answer = user.answer()
    user.page.reload()
    user.see(".question")
    assert list_results(user) == [], "while Python starts"

    assert "own-office-joins.csv" in user.see(".status.wrong")
    assert list_results(user) == []
    assert accessibility_findings(user.page) == []
    user.page.locator(".status [type=file]").set_input_files(register)
    user.see("main:not(.stale)")
    assert user.answer() == answer


def test_a_link_does_not_show_the_shipped_answer_of_its_name(without_python):
    user = without_python
    user.go(link(find_scenario("cable-cut").raw.decode().replace("Borealis", "Kestrel"), "cable-cut"))
    user.see(".status.wrong")

    assert list_results(user) == []


def test_the_front_page_lists_an_edited_scenario_without_the_shipped_answer_and_title(without_python):
    user = without_python
    entry = ".all a[href='#priority-outage']"
    shipped_answer = user.see(f"{entry} strong")
    user.go("priority-outage")
    rewrite(user, lambda text: text.replace("title: What happens to", "title: Kestrel and"))
    user.go("")

    assert shipped_answer not in user.see(entry)
    assert (
        user.read(f"{entry} span") == "Kestrel and a priority claim in a three-day outage, if the date of entry counts?"
    )
    assert user.read(f"{entry} i") == "edited"


def test_the_search_lists_an_edited_case_without_the_shipped_answer(without_python):
    user = without_python
    entry = ".cases a[href='#in-gi-renewed']"
    answer = user.run("() => SITE.cases.find(({ name }) => name === 'in-gi-renewed').answer")
    search(user, "geographical indication")
    assert answer in user.see(entry)
    user.go("in-gi-renewed")
    rewrite(user, lambda text: f"{text}# mine\n")
    user.go("")

    assert answer not in user.see(entry)


def test_a_rename_is_described_as_a_rename(user):
    open_link(user, SHORT_CABLE_CUT)
    user.press("All settings")
    user.type("Party 1", "Kestrel Tools")
    user.answer()
    assert user.read(".what-changed dd > span:not([class])").strip() == "You renamed Aurora Foods to Kestrel Tools."

    user.choose("assignee", "Carpathia Brands", "#steps-2")
    user.answer()
    assert user.read(".what-changed .number") == "3"
