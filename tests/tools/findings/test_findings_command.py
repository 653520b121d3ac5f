"""`ipchain findings` prints, checks and writes; its commands repeat the runs."""

import json
import re
import shlex

import pytest
from msgspec.structs import replace

from ipchain.tools.findings import command as verb
from ipchain.tools.findings.briefing import render_briefing
from ipchain.tools.findings.file import FindingRuns, StatedValue, load_shipped_findings
from ipchain.tools.findings.harmonisation.search import compute_shipped_table
from ipchain.tools.findings.harmonisation.texts import localize_table
from ipchain.tools.findings.shown import localize_findings
from tests.support.cli.commands import ipchain


@pytest.mark.sampled(2)
@pytest.mark.parametrize("language", ["en", "zh"])
def test_it_prints_every_finding_beside_what_the_runs_do_not_show(tmp_path, language):
    done, told = ipchain("findings", "--lang", language, cwd=tmp_path), localize_findings(language)
    texts = [text for stream in told.streams for one in stream.findings for text in (one.claim, one.limit)]
    assert done.code == 0
    assert [text for text in (*texts, *told.not_shown) if text not in done.out] == []
    assert re.findall(r"(?m)^ ?(\d+)\. ", done.out) == list(
        map(str, (14, *range(1, 7), 15, 7, 8, 9, 16, *range(10, 14)))
    )
    assert all(cell in done.out for row in told.first_finding.table.rows for cell in row)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
def test_a_claim_that_fails_in_a_variation_exits_with_1_and_names_the_run(tmp_path, monkeypatch):
    whole = load_shipped_findings()
    forked = StatedValue(stated="no", ask={"always": "agreement"})
    runs = FindingRuns(
        run="lying-office", values={"offices": StatedValue(stated="4", story="offices", count="all"), "forked": forked}
    )
    finding = replace(
        whole.findings[0],
        runs=(runs,),
        **dict.fromkeys(("gist", "evidence"), ""),
        figure=replace(whole.findings[0].figure, rows=()),
    )
    whole = replace(whole, first=finding.id, conclusions=(), findings=(finding,))
    monkeypatch.setattr(verb, "load_shipped_findings", lambda: whole)
    assert ipchain("findings", "--vary", "2", cwd=tmp_path).code == 0

    fragile = replace(finding.runs[0], vary={"protocol": ("pbft",)})
    whole = replace(whole, findings=(replace(finding, runs=(fragile,)),))
    done = ipchain("findings", "--vary", "2", "--json", cwd=tmp_path)
    assert done.code == 1
    assert [value["name"] for value in json.loads(done.out) if not value["holds"]] == ["forked"]
    assert "--set consensus.protocol=pbft --seeds 1001-1001" in done.err


@pytest.mark.slow
def test_the_outcome_of_a_step_is_printed_by_its_name(tmp_path):
    output = ipchain("findings", "14", cwd=tmp_path).out
    assert "japan_after_cnipa = committed " in output
    assert " = final " not in output


@pytest.mark.slow
@pytest.mark.parametrize("stride", [29, pytest.param(1, marks=pytest.mark.broad)])
def test_the_command_line_accepts_the_flags_of_every_printed_command(tmp_path, stride):
    listed = json.loads(ipchain("findings", "--json", cwd=tmp_path).out)
    commands = [shlex.split(command)[1:] for one in listed for command in one["commands"] if " --" in command]
    assert len(commands) > 10
    assert [one for one in commands[::stride] if ipchain(*one, "--dry-run", cwd=tmp_path).code] == []


@pytest.mark.slow
def test_a_contradiction_exits_with_1_and_no_briefing_is_written(tmp_path, monkeypatch):
    whole = load_shipped_findings()
    finding = next(one for one in whole.findings if one.id == "stolen-key")
    finding = replace(finding, in_briefing=True, runs=finding.runs[:2])
    words = ("findings", "--check", "--briefing", "it.html")
    monkeypatch.setattr(
        verb, "load_shipped_findings", lambda: replace(whole, first=finding.id, conclusions=(), findings=(finding,))
    )
    assert ipchain(*words, cwd=tmp_path).code == 0
    (tmp_path / "it.html").unlink()

    first, *others = finding.runs
    values = first.values | {"undecided": replace(first.values["undecided"], stated="aurora")}
    finding = replace(finding, runs=(replace(first, values=values), *others))
    done = ipchain(*words, "--json", cwd=tmp_path)
    assert done.code == 1
    assert [(one["name"], one["found"]) for one in json.loads(done.out) if not one["holds"]] == [("undecided", "fence")]
    assert "ipchain run title-restored" in done.err
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
def test_it_writes_the_briefing(tmp_path):
    done = ipchain("findings", "--briefing", "简报.html", "--lang", "zh", cwd=tmp_path)
    assert (done.code, done.out) == (0, "简报.html\n")
    assert (tmp_path / "简报.html").read_bytes() == render_briefing("zh", table=compute_shipped_table())
    assert ipchain("findings", "--briefing", "简报.html", cwd=tmp_path).code == 0, "its earlier output is replaced"


@pytest.mark.slow
def test_it_prints_the_harmonisation_table_by_number_or_id(tmp_path):
    table = localize_table(compute_shipped_table(), "en")
    printed = ipchain("findings", str(table.number), "-v", cwd=tmp_path).out
    (as_json,) = json.loads(ipchain("findings", "harmonisation", "--json", cwd=tmp_path).out)

    texts = (table.headline, table.madrid.text, table.risks.text, *table.unverified_rules, "under assumed law")
    assert [text for text in texts if text not in printed] == []
    assert as_json["headline"] == table.headline
    assert f"See finding {table.number}." in ipchain("findings", "1", cwd=tmp_path).out


@pytest.mark.slow
def test_it_saves_the_table_with_scenarios_that_run(tmp_path):
    assert ipchain("findings", "--table", "table", cwd=tmp_path).code == 0
    assert ipchain("findings", "--table", "table", "--lang", "zh", cwd=tmp_path).code == 0
    lines = (tmp_path / "table" / "harmonisation.tsv").read_bytes().splitlines()

    assert len(list((tmp_path / "table").glob("*.ipchain.yaml"))) == len(lines) - 1
    assert ipchain("run", "table/jp-patent-assign.ipchain.yaml", cwd=tmp_path).code == 0


@pytest.mark.sampled(10)
@pytest.mark.parametrize(
    ("words", "code", "named"),
    [
        ("99", 2, "dating-rule"),
        ("--lang fr", 2, "zh"),
        ("harmonisation --check", 2, "leave out --check"),
        ("harmonisation --vary 2", 2, "leave out --vary"),
        ("--vary 0", 2, "from 1 to"),
        ("--table no/folder", 4, "--table"),
        ("--open", 2, "--briefing"),
        ("1 --briefing it.html", 2, "numbers"),
        ("--briefing it.pdf", 2, "it.html"),
        ("--briefing no/folder.html", 4, "--briefing"),
    ],
)
def test_a_mistake_gets_its_remedy(tmp_path, words, code, named):
    done = ipchain("findings", *words.split(), cwd=tmp_path)
    assert (done.code, named in done.err, "Traceback" in done.err) == (code, True, False)
