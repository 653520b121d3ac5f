"""The scenarios of the last release keep their exit codes under `--strict`, after the changelog's upgrade steps."""

import pytest

from ipchain.cli.app import main
from ipchain.scenario.checking import advice
from tests.support.released.exit_codes import read_exit_codes, run_strictly
from tests.support.released.releases import LAWS, NEWEST, RELEASED, SUFFIX, unpack

EXIT_CODES = read_exit_codes()

COMPARISON = "scenarios/comparisons/larger-signatures"
SAMPLE = (
    "cases/deposits/de-deferment-lapsed",
    "cases/interests/cn-title-from-entry",
    "cases/periods/no-opposition-received",
    "cases/routes/madrid-priority",
    "cases/routes/madrid-term-without-wipo",
    "scenarios/basics/tour",
    "scenarios/governance/members-change",
    "scenarios/governance/more-signatures",
    "scenarios/several-ledgers/two-constitutions",
    "scenarios/use-cases/licence-before-the-sale",
    "scenarios/use-cases/lying-office",
    "scenarios/use-cases/office-joins",
    COMPARISON,
)
"""What runs for every change: cheap scenarios of each kind, of which one fails on purpose."""

CASES = [
    *(pytest.param(name, marks=pytest.mark.slow) for name in SAMPLE),
    *(pytest.param(name, marks=pytest.mark.broad) for name in EXIT_CODES if name not in SAMPLE),
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp(NEWEST)
    unpack(RELEASED / NEWEST / "scenarios.tar.xz", folder)
    return folder


@pytest.mark.parametrize("name", CASES)
def test_a_scenario_keeps_its_exit_code(folder, name):
    assert run_strictly(folder / f"{name}{SUFFIX}") == EXIT_CODES[name]


@pytest.mark.slow
def test_a_scenario_that_names_its_edition_keeps_its_exit_code_once_it_is_fixed(folder, tmp_path):
    name = "cases/interests/seizure"
    file = tmp_path / f"seizure{SUFFIX}"
    text = (folder / f"{name}{SUFFIX}").read_text(encoding="utf-8")
    file.write_text(f"{text}law: {LAWS[NEWEST]}\n", encoding="utf-8")

    assert run_strictly(file) == 2
    assert main(["check", "--fix", str(file)]) == 0
    assert run_strictly(file) == EXIT_CODES[name]


@pytest.mark.slow
def test_a_planted_new_warning_changes_an_exit_code(folder, monkeypatch):
    monkeypatch.setattr(advice, "_MIN_SEEDS", 100)

    assert EXIT_CODES[COMPARISON] == 0
    assert run_strictly(folder / f"{COMPARISON}{SUFFIX}") == 2
