"""One run of each shipped scenario fits a pipe, has outputs that agree and a Chinese page, and is reproduced."""

from unittest import mock

import pytest
import yaml

from ipchain.api.result import Result
from ipchain.cli.running import finishing
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import load_section
from tests.campaigns.terminal_outputs import find_layout_faults, run_shipped
from tests.support.answers.output_readings import Readings
from tests.support.cli.archives import archive_latest_run, reproduce
from tests.support.cli.commands import ipchain
from tests.support.scenario.portfolios import find_disagreements
from tests.support.wording.untranslated import english_sentences, texts

pytestmark = pytest.mark.slow

FILES = {name.rpartition("/")[2]: file for name, file in list_shipped_scenarios()}
NAMES_IN_CI = {"tour", "licence-before-the-sale", "few-validators", "late-upgrade", "raft-and-pbft"}
LEGAL_GROUPS = {"use-cases", "governance", "several-ledgers"}


def check_portfolios(result):
    assert list(find_disagreements(result._facts)) == []


def check_outputs_against_the_answer(result):
    assert Readings(result).list_contradictions() == []


def check_chinese_page(name, folder):
    report = ipchain("report", "latest", "--lang", "zh", "--output", "zh.html", cwd=folder)
    assert report.code == 0, report.all

    page = (folder / "zh.html").read_text(encoding="utf-8")
    words_of_marks = texts(yaml.load(FILES[name].read_bytes(), yaml.CBaseLoader), "words")
    assert english_sentences(page, words_of_marks) == []
    assert load_section("zh", "page")["translation"] in page


def check_archive(scenario, exit_code, folder):
    files = archive_latest_run(folder)
    secrets = [step.confidential.text.encode() for step in scenario.steps if step.confidential]
    assert [file for file, content in files.items() if any(secret in content for secret in secrets)] == []

    again = reproduce(folder)
    assert "\nReproduced " in f"\n{again.out}", again.all
    assert again.code == exit_code


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in NAMES_IN_CI else pytest.mark.broad) for name in FILES]
)
def test_a_shipped_scenario_fits_a_pipe_has_consistent_outputs_and_reproduces(name, tmp_path):
    scenario = load(name)
    with mock.patch.object(finishing, "finish_run", wraps=finishing.finish_run) as finish_run:
        output = run_shipped(name, tmp_path)

    assert output.exit_code in {0, 1, 3}, output.stderr
    assert find_layout_faults(output) == []
    if not scenario.compare:
        _, _, raw_result, invocation, _ = finish_run.call_args.args
        result = Result(raw_result, invocation)
        check_chinese_page(name, tmp_path)
        if scenario.parties or scenario.holdings:
            check_portfolios(result)
        if FILES[name].parent.name in LEGAL_GROUPS and any(step.right for step in scenario.whole.steps):
            check_outputs_against_the_answer(result)
    check_archive(scenario, output.exit_code, tmp_path)
