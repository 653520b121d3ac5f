"""The results of the run folders in a release's `runs.tar.xz`, as the commands give them.

The archive has `runs/NAME`, and `results/NAME.json` with what `read_results` returned in the release that packed it.
"""

import io
import json
import shlex
from collections import Counter
from contextlib import redirect_stdout
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.cli.app import main

TABLES = ("rights", "licences", "interests", "duties", "votes", "decisions")
QUESTION_KINDS = ("owner", "status", "legal_effect", "outcome", "decision")


def read_printed_json(*words):
    with redirect_stdout(io.StringIO()) as output:
        assert main(words) == 0, words
    return json.loads(output.getvalue())


def export_tables(run):
    with TemporaryDirectory() as folder:
        assert main(["export", str(run), "--to", "jsonl", "--out", folder, "--quiet"]) == 0
        return {file.stem: list(map(json.loads, file.read_bytes().splitlines())) for file in Path(folder).iterdir()}


def list_questions(run):
    """List the commands that ask for the rights, effects, outcomes and decisions of a run."""
    offers = read_printed_json("ask", str(run), "--json")["questions"]
    return [offer["how"] for offer in offers if offer["kind"] in QUESTION_KINDS]


def read_results(run, questions):
    """Return the verdicts, the legal tables and the answers to these commands."""
    tables = export_tables(run)
    checks = tables["expectations"]
    return {
        "verdicts": [row["verdict"] for row in tables["runs"]],
        "own_checks": [[row["id"], row["verdict"]] for row in checks if not row["built_in"]],
        "built_in_checks": dict(Counter(row["verdict"] for row in checks if row["built_in"])),
        "tables": {name: tables[name] for name in TABLES if name in tables},
        "answers": {how: read_printed_json(*shlex.split(how)[1:], "--json")["value"] for how in questions},
    }
