"""People read names. An id appears only where a stored format is described."""

import re

import pytest

from ipchain.sentences.translation import load_translations
from tests.support.paths import ROOT
from tests.support.repository.files import PACKAGE
from tests.support.wording.ids import find_ids

PAGES = sorted(str(path.relative_to(ROOT)) for path in (ROOT / "README.md", *(ROOT / "docs").rglob("*.md")))

PASSAGES_WITH_IDS = {
    "docs/reference/files.md": (
        r"(?s)<!-- generated -->.*?<!-- end -->",  # the table of ids
        r"`messages_per_final\.mean`",  # a column of the table `runs`
    ),
    "docs/reference/certificate-format.md": (r"(?m)^\| `\w+` \| \d+ \|.*",),  # the fields of encoded acts
    "docs/project/upgrading.md": (r"(?s).+",),  # it quotes earlier releases
}


def test_a_planted_id_is_found_and_a_name_or_a_longer_word_is_not():
    text = "`time_to_final.p95`, 即same-ledger, --liars; commit_latency, nothing-lost-between, --drawing, model"

    assert find_ids(text) == {"time_to_final", "same-ledger", "--liars"}


def test_no_translated_message_or_meaning_has_an_id():
    assert [pair for pair in load_translations("zh").items() if find_ids("\n".join(pair))] == []


def test_no_error_page_has_an_id():
    text = (PACKAGE / "scenario/describing/error_pages.toml").read_text(encoding="utf-8")

    assert find_ids(text) == set()
    assert re.findall(r"consensus\b.*\b(?:model|heartbeat):|is: final", text) == []


@pytest.mark.slow
def test_the_manual_has_ids_only_where_it_describes_stored_data():
    ids_by_page = {}
    for page in PAGES:
        text = (ROOT / page).read_text(encoding="utf-8")
        for passage in PASSAGES_WITH_IDS.get(page, ()):
            text = re.sub(passage, "", text)
        if ids := find_ids(text):
            ids_by_page[page] = sorted(ids)

    assert ids_by_page == {}
