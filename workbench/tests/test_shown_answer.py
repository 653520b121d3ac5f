"""An answer stands only beside the scenario that gave it, and "What changed" names only what the user changed."""

import pytest

from ipchain.scenario.files import find_scenario
from tests.support.workbench.checks import rewrite
from tests.support.workbench.stories import SHORT_CABLE_CUT
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link, open_link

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


def test_a_rename_is_described_as_a_rename(user):
    open_link(user, SHORT_CABLE_CUT)
    user.press("All settings")
    user.type("Party 1", "Kestrel Tools")
    user.answer()
    assert user.read(".what-changed dd > span:not([class])").strip() == "You renamed Aurora Foods to Kestrel Tools."
