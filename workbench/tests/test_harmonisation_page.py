"""The harmonisation table: from the first finding to a cell and its story."""

import pytest

from tests.support.workbench.checks import accessibility_findings, is_wider_than_the_screen
from tests.support.workbench.sweeps import broad
from tests.support.workbench.users import PHONE, SITE, Keyboard, resize

CLOSING_QUESTION = "Should ledger entries count as recordal?"
SELECTED = "() => document.querySelector('[aria-current=true]').id"


def test_three_clicks_lead_from_the_first_finding_to_the_story_of_a_cell(page, user):
    user.press(CLOSING_QUESTION)
    user.press("Japan: assignment of a mark: A")
    details = user.read(".cell-details")
    assert "takes effect only on recordal" in details
    assert "35" in details, "the article"
    assert accessibility_findings(page) == []
    user.press("Open this scenario")

    answer = user.answer()
    assert user.cost == 3
    assert "Yes" in answer
    assert "under assumed law" in user.read("#answer")
    page.go_back()
    assert "Japan" in user.see(".cell-details h2"), "Back returns to the cell"


def test_the_keyboard_reaches_a_cell_and_its_story_on_a_phone(page):
    resize(page, PHONE)
    user = Keyboard(page)
    user.go("/harmonisation/ee-patent-assign")
    user.press(page.locator("[aria-current=true]").get_attribute("aria-label"))
    page.keyboard.press("Shift+Tab")  # back from the link to the story
    visited = []
    for key in ("ArrowDown", "ArrowLeft", "End", "ArrowDown", "Home"):
        page.keyboard.press(key)
        visited.append(user.run(SELECTED).removeprefix("cell-"))

    assert visited == [
        "fr-patent-assign",
        "fr-trade-mark-license",
        *["us-trade-mark-license"] * 2,
        "au-trade-mark-license",
    ]
    assert page.locator("tr:has([aria-current=true]) + tr .cell-details").count() == 1
    assert not is_wider_than_the_screen(user)
    assert accessibility_findings(page) == []
    page.keyboard.press("Enter")
    page.keyboard.press("Enter")
    assert "Yes" in user.answer()


@pytest.mark.parametrize(("language", "name", "save"), [("zh", "中文", "保存为 TSV"), broad("en", "", "Save as TSV")])
def test_the_table_is_saved_in_the_language_of_the_page(page, user, language, name, save):
    user.go("/harmonisation/no-such-cell")
    if name:
        user.press(name)
    with page.expect_download() as download:
        user.press(save)
    cell_count = page.locator("td > button").count()
    if name:
        user.press("English")

    content = download.value.path().read_bytes()
    assert content == (SITE / f"harmonisation.{language}.tsv").read_bytes()
    assert len(content.splitlines()) == 1 + cell_count


def test_the_search_finds_the_table(user):
    user.type("Search", "harmonisation")
    user.press("Harmonisation table")

    assert "One clause" in user.see(".verdict")
