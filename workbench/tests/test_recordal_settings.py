"""Choosing the procedure for recordal, and the offices' processing times, without YAML."""

from ipchain.scenario.files import find_scenario
from tests.support.workbench.checks import rewrite, text_of
from tests.support.workbench.dated_stories import start
from tests.support.workbench.tasks import open_link


def test_the_procedure_and_the_processing_times_decide_where_a_sale_is_effective(user):
    start(user, "global-assignment")
    assert user.run("() => document.querySelectorAll('.event').length") == 3
    assert "recorded at UKIPO on 4 February 2028" in user.read("#steps-2 .outcome")

    user.choose("Recordal", "at each office, on separate requests")
    user.answer()
    assert "recorded at UKIPO on 28 January 2028" in user.read("#steps-2 .outcome")

    user.type("Processing time: UKIPO", "20 days")
    user.answer()
    assert "recorded at UKIPO on 3 February 2028" in user.read("#steps-2 .outcome")

    user.choose("Recordal", "only at the office that receives it")
    user.answer()
    assert "recorded at" not in user.read("#steps-2 .outcome span:not(.was)")


def test_a_wrong_processing_time_is_reported_once_at_its_slot(user):
    start(user, "global-assignment")
    user.type("Processing time: UKIPO", "10")

    assert "has no unit" in user.see(".setting:has([aria-invalid]) .problem")
    assert user.run("() => document.querySelectorAll('.problem').length") == 1


def test_a_new_licence_gets_the_date_that_a_processing_time_needs(user):
    start(user, "global-assignment")
    user.press("+ Step")
    user.press("Licence")
    user.answer()

    assert "2028-01-14 12:01" in text_of(user)


def test_an_office_is_removed_with_the_switch_of_its_processing_time(user):
    start(user, "global-assignment")
    rewrite(user, lambda text: text.replace("to: [EM, GB]", "to: [EM]"))
    user.answer()
    user.press("Switch: Processing time: UKIPO")
    user.answer()
    user.page.click("#offices")
    user.page.locator("dialog label", has_text="UKIPO").click()
    user.press("Close")
    user.answer()

    assert "GB" not in text_of(user)


def test_a_processing_time_gives_dates_to_a_story_that_is_timed_by_the_run(user):
    open_link(user, find_scenario("licence-before-the-sale").raw.decode())
    user.press("All settings")
    user.press("+ Setting")
    user.page.locator("dialog b", has_text="Processing time").first.click()
    user.answer()

    assert "assumed to take" in user.read(".rows")
    assert "recordal_time: 14 days" in text_of(user)
