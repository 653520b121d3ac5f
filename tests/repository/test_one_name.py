"""The ids of earlier releases survive only where input and stored data are read, and in the certificate format."""

import re
from pathlib import Path

import pytest

from tests.support.wording.ids import OLD_IDS, find_ids

ROOT = Path(__file__).parents[2]
FOLDERS = ("ipchain", "workbench/src", "workbench/starters", "scenarios", "cases")
SUFFIXES = {".py", ".j2", ".js", ".ts", ".tsx", ".toml", ".tsv", ".txt", ".yaml"}
VOCABULARY = "ipchain/foundation/vocabulary.tsv"
MIGRATIONS = ("ipchain/scenario/reading/migration", "ipchain/report/migration")
AUTHORS_ID = re.compile(r"\bid: [\w-]+")


@pytest.mark.slow
def test_old_ids_occur_only_in_the_vocabulary_the_migrations_and_the_certificate():
    ids_by_file = {}
    for path in (path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.suffix in SUFFIXES):
        name = path.relative_to(ROOT).as_posix()
        text = path.read_text(encoding="utf-8")
        if not name.startswith(MIGRATIONS) and any(old_id in text for old_id in OLD_IDS):  # the pattern is slow
            ids_by_file[name] = find_ids(AUTHORS_ID.sub("", text))

    assert ids_by_file.pop(VOCABULARY) == {old_id for old_id in OLD_IDS if not old_id.startswith("--")}
    assert {name: ids for name, ids in ids_by_file.items() if ids} == {"ipchain/report/verification.py": {"knew_of"}}
