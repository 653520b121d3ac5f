"""Named variants and the sections of ledgers merge over the file as `--set` does, and every variant is compared."""

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.scenario.changes import parse_change
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.edits import reread
from ipchain.simulator.plan import format_seeds, parse_seeds

pytestmark = pytest.mark.slow

HEAD = "ipchain: 1\ntitle: Merged\nduration: 40 s\n"
OUTAGE = "faults: [{id: outage, at: 5 s, for: 10 s, crash: GB}]"
WEIGHTED = "governance: {model: weighted, weights: {EM: 3, GB: 1}, quota: 3/4, voting_period: 9 s}"
SIZES = "variants: {consensus: {small: {block_size: 5}, large: {block_size: 50}}}"
SIX = "offices: [EM, GB, DE, JP, US, KR]\n"


def complete(text):
    return HEAD + ("" if text.startswith("offices:") else "offices: [EM, GB, JP, US]\n") + text + "\n"


def read(text, *overrides):
    scenario, problems = parse(complete(text), "merged.ipchain.yaml", overrides=overrides)
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario


def refuse(text, *overrides):
    _, problems = parse(complete(text), "merged.ipchain.yaml", overrides=overrides)
    (error,) = (problem for problem in problems if problem.severity == "error")
    return error


def resolve(scenario):
    lines = [line.partition(" #")[0].rstrip() for line in dump_resolved_yaml(scenario).splitlines()[2:]]
    return lines[: lines.index("measure:")]


def list_cells(scenario):
    return {"+".join(dict(cell.cell).values()): cell for cell in load_all_cells(scenario)}


def write_ledgers(west, east=""):
    return f"ledgers:\n  west: {{offices: [EM, GB, DE], {west}}}\n  east: {{offices: [JP, US, KR], {east}}}\n"


# ---- variants -----------------------------------------------------------------------------------


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("section", "variant", "merged"),
    [
        ("consensus: pbft", "{block_size: 5}", "{protocol: pbft, block_size: 5}"),
        ("consensus: {block_size: 5}", "hub", "{protocol: hub, block_size: 5}"),
        (WEIGHTED, "{quota: 2/3}", "{model: weighted, weights: {EM: 3, GB: 1}, quota: 2/3, voting_period: 9 s}"),
        ("governance: {voting_period: 9 s}", "unanimity", "{quota: unanimity, voting_period: 9 s}"),
        ("governance: unanimity", "{voting_period: 9 s}", "{quota: unanimity, voting_period: 9 s}"),
        ("network: {loss: 1 %}", "{delay: 5 ms}", "{loss: 1 %, delay: 5 ms}"),
        (OUTAGE, "[{id: outage, for: 3 s}]", "[{id: outage, at: 5 s, for: 3 s, crash: GB}]"),
        ("load: {rate: 1/s, until: 8 s}", "{rate: 5/s}", "{rate: 5/s, until: 8 s}"),
        ("load: {rate: 1/s, until: 8 s}", "5/s", "{rate: 5/s, until: 8 s}"),
        ("offices: {EM: {review: 3 s}, GB: {}, JP: {}}", "[EM, GB]", "{EM: {review: 3 s}, GB: {}}"),
        ("parties: {Ann: {home: JP}, Bob: {}}", "[Ann, Cy]", "{Ann: {home: JP}, Cy: {}}"),
        ("parties: [{name: Ann, home: JP}, Bob]", "[Ann]", "{Ann: {home: JP}}"),
        ("parties: {Acme Ltd: {home: JP}, Bob: {}}", "[Acme Ltd]", "{Acme Ltd: {home: JP}}"),
        ("parties: {华为: {home: JP}, 小米: {}}", "[华为]", "{华为: {home: JP}}"),
        ("parties: {华为: {}, 小米: {}}", "{小米: {home: JP}}", "{华为: {}, 小米: {home: JP}}"),
        ("parties: {hw: {name: 华为}}", "{华为: {home: JP}}", "{hw: {name: 华为, home: JP}}"),
        ("parties: {hw: {name: 华为, home: JP}, Bob: {}}", "[华为]", "{hw: {name: 华为, home: JP}}"),
    ],
)
def test_a_variant_a_trial_and_an_override_give_the_file_as_edited_by_hand(section, variant, merged):
    key = section.partition(":")[0]
    expected = resolve(read(f"{key}: {merged}"))
    named = read(f"{section}\nvariants: {{{key}: {{a: {variant}}}}}\ncompare: {{}}")
    trial = read(f"{section}\nvariants: {{trial: {{a: {{{key}: {variant}}}}}}}\ncompare: {{}}")

    assert resolve(list_cells(named)["a"]) == expected
    assert resolve(list_cells(trial)["a"]) == expected
    assert resolve(read(section, f"{key}={variant}")) == expected


@pytest.mark.parametrize("written", ["seeds: 1-5", "compare: {seeds: 1-5}"])
@pytest.mark.parametrize("override", ["seeds=2-3", "compare.seeds=2-3"])
def test_an_override_replaces_the_seeds_wherever_they_are_written(written, override):
    assert read(f"{SIZES}\n{written}", override).compare.seeds == (2, 3)


def test_the_details_of_one_of_a_number_of_offices_keep_the_others():
    offices = read("offices: 4\ngovernance: weighted", "offices={QN: {weight: 2}}").offices
    assert [office.weight for office in offices] == [1, 2, 1, 1]


def test_a_setting_reaches_the_variants_whose_protocol_has_it():
    scenario = read("consensus: {pre_vote: no, block_size: 7}\nvariants: {consensus: {a: raft, b: pbft}}\ncompare: {}")
    cells = list_cells(scenario)
    assert cells["a"].consensus == read("consensus: {pre_vote: no, block_size: 7}").consensus
    assert cells["b"].consensus == read("consensus: {protocol: pbft, block_size: 7}").consensus
    assert not scenario.warnings


@pytest.mark.parametrize("axis", ["variants: {consensus: {a: hub, b: pbft}}\ncompare: {}", "sweep: {consensus: [hub]}"])
def test_a_setting_that_no_option_has_is_refused(axis):
    error = refuse(f"consensus: {{pre_vote: no}}\n{axis}")
    assert (error.code, error.spot.marked) == ("E209", "pre_vote")


def test_an_empty_variant_does_not_silently_drop_the_protocol():
    error = refuse("consensus: pbft\nvariants: {consensus: {usual: {}, small: {block_size: 5}}}\ncompare: {}")
    assert "{protocol: pbft}" in error.note


def test_overrides_and_extending_files_reach_the_variants(tmp_path):
    (tmp_path / "base.ipchain.yaml").write_text(complete(f"{SIZES}\ncompare: {{}}"))
    (tmp_path / "derived.ipchain.yaml").write_text("extends: base.ipchain.yaml\nconsensus: pbft\n")
    for scenario in (examine(tmp_path / "derived.ipchain.yaml")[0], read(f"{SIZES}\ncompare: {{}}", "consensus=pbft")):
        cells = list_cells(scenario).values()
        assert [(cell.consensus.protocol, cell.consensus.settings.block_size) for cell in cells] == [
            ("pbft", 5),
            ("pbft", 50),
        ]
    assert refuse(f"{SIZES}\ncompare: {{}}", "consensus.block_size=7").code == "E209"
    assert refuse("variants: {trial: {a: {duration: 30 s}, b: {duration: 9 s}}}", "duration=50 s").code == "E209"


def test_python_sets_a_value_below_a_key_that_it_has_swept():
    swept = ipchain.load({"offices": 4, "duration": "5 s"}).sweep({"consensus.block_size": [5, 50]})
    cells = list_cells(swept.set("consensus", "pbft").value)
    assert {name: cell.consensus.protocol for name, cell in cells.items()} == {"5": "pbft", "50": "pbft"}


@pytest.mark.parametrize("axis", [f"{SIZES}\ncompare: {{}}", "sweep: {consensus.block_size: [5, 50]}"])
def test_no_variant_has_a_setting_that_is_switched_off(axis):
    scenario = read(f"consensus: {{protocol: pbft, first_leader: JP}}\nswitched_off: [consensus.first_leader]\n{axis}")
    baseline = next(iter(list_cells(scenario).values()))
    assert baseline.consensus == read("consensus: {protocol: pbft, block_size: 5}").consensus


def test_variants_without_compare_are_judged(tmp_path, monkeypatch):
    text = (
        "load: {rate: 1/s, until: 5 s}\nvariants: {network: {near: {profile: lan}, far: {delay: 900 ms}}}\n"
        "expect: [{limit: {metric: commit_latency, stat: max, below: 3 s}}]"
    )
    (tmp_path / "both.ipchain.yaml").write_text(complete(text))
    monkeypatch.chdir(tmp_path)
    assert main(["run", "both.ipchain.yaml", "--seeds", "1", "--jobs", "1", "-q"]) == 1
    assert (tmp_path / "runs/both/data/runs.csv").read_text().count("\n") == 3


def test_variants_that_the_written_axes_leave_out_are_refused():
    error = refuse(f"{SIZES}\ncompare: {{axes: {{duration: [5 s, 6 s]}}}}")
    assert (error.code, error.spot.marked) == ("E209", "consensus")
    assert list(list_cells(read(SIZES, "compare.axes.duration=[5 s]"))) == ["5s"]


def test_variants_beside_a_sweep_are_compared_too():
    cells = list_cells(read(f"{SIZES}\nsweep: {{duration: [5 s, 6 s]}}"))
    assert list(cells) == ["small+5s", "small+6s", "large+5s", "large+6s"]


@pytest.mark.parametrize(
    "text",
    [
        "sweep: {consensus: [raft, pbft], consensus.protocol: [hub]}\ncompare: {seeds: [1]}",
        "sweep: {consensus.block_size: [1, 2], consensus: {block_size: [3, 4]}}",
        "sweep: {network.loss: [1 %]}\ncompare: {axes: {network.loss: [2 %]}}",
        f"{SIZES}\nsweep: {{consensus.protocol: [raft, pbft]}}",
    ],
)
def test_a_key_that_varies_twice_is_refused(text):
    assert refuse(text).code == "E208"


def test_two_changes_of_one_entry_are_refused():
    assert refuse(OUTAGE, "faults=[{id: outage, for: 1 s}, {id: outage, for: 3 s}]").code == "E408"


# ---- the sections of ledgers --------------------------------------------------------------------

SHARED = f"{SIX}consensus: {{block_interval: 100 ms}}\ngovernance: {{voting_period: 30 s, endorse: {{register: 2}}}}\n"


@pytest.mark.parametrize("east", ["", "consensus: raft, governance: majority"])
def test_a_ledger_that_names_its_protocol_and_rule_keeps_the_shared_settings(east):
    west, _ = read(SHARED + write_ledgers("consensus: authority, governance: unanimity", east)).ledgers
    own = (
        "consensus: {protocol: authority, block_interval: 100 ms}, "
        "governance: {quota: unanimity, voting_period: 30 s, endorse: {register: 2}}"
    )
    assert west == read(SIX + write_ledgers(own)).ledgers[0]


def test_an_override_of_one_ledger_keeps_the_shared_settings():
    west, _ = read(f"{SIX}consensus: authority\n{write_ledgers('')}", "ledgers.west.consensus.block_size=9").ledgers
    assert (west.consensus.protocol, west.consensus.settings.block_size) == ("authority", 9)


def test_a_what_if_change_of_one_ledger_keeps_the_shared_settings():
    scenario = read(f"{SHARED}{write_ledgers('')}ask: {{always: agreement}}")
    change = parse_change("ledgers.west.consensus=authority", scenario, scenario.ask[0], reread)
    west = change.changed_fields["ledgers"][0].consensus
    assert (west.protocol, west.settings.block_interval_us) == ("authority", 100_000)


def test_a_ledger_with_its_own_weights_inherits_the_rest():
    shared = "governance: {model: weighted, weights: {EM: 3, GB: 1, DE: 1}, voting_period: 9 s}\n"
    own = "weights: {JP: 2, US: 1, KR: 1}"
    _, east = read(SIX + shared + write_ledgers("", f"governance: {{{own}}}")).ledgers
    whole = f"governance: {{model: weighted, {own}, voting_period: 9 s}}"
    assert east == read(SIX + write_ledgers("", whole)).ledgers[1]


def test_a_shared_section_that_no_ledger_inherits_from_is_refused():
    assert refuse(f"{SIX}consensus: hub\n{write_ledgers('consensus: raft', 'consensus: authority')}").code == "E209"


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    "text",
    [
        SHARED + write_ledgers("consensus: authority") + SIZES,
        SHARED + write_ledgers("consensus: authority", "consensus: hub") + SIZES,
        SHARED + write_ledgers("") + "variants: {trial: {a: {consensus: hub}, b: {}}}",
        SHARED + write_ledgers("consensus: hub") + "variants: {trial: {a: {consensus: {block_size: 5}}, b: {}}}",
        SHARED + "variants: {ledgers: {one: {}, two: {west: {offices: [EM, GB, DE]}, east: {offices: [JP, US, KR]}}}}",
    ],
)
def test_a_resolved_comparison_of_ledgers_has_the_same_cells(text):
    scenario = read(f"{text}\ncompare: {{}}")
    resolved, problems = parse(dump_resolved_yaml(scenario), "resolved")
    assert resolved is not None, problems
    assert [*map(resolve, load_all_cells(resolved))] == [*map(resolve, load_all_cells(scenario))]
    assert all("block_interval: 100 ms" in " ".join(resolve(cell)) for cell in load_all_cells(resolved))


def test_a_ledger_that_an_earlier_release_wrote_out_inherits_nothing():
    text = (
        "# Everything that decides this scenario, written out: old.\n"
        f"{SIX}{write_ledgers('governance: {model: one-office-one-vote}')}"
        "variants:\n  governance: {signed: {endorse: {register: 2}}}\ncompare: {}"
    )
    west, east = parse(HEAD + text, "scenario.resolved.yaml")[0].ledgers
    assert west == read(SIX + write_ledgers("")).ledgers[0]
    assert east == read(SIX + write_ledgers("", "governance: {endorse: {register: 2}}")).ledgers[1]


# ---- seeds --------------------------------------------------------------------------------------

SWEEP = "sweep: {network.loss: [0 %, 10 %]}\n"


@pytest.mark.parametrize(
    ("text", "overrides"),
    [("compare: {seeds: 30}", ()), ("seeds: 30", ()), ("", ("seeds=30",)), ("", ("compare.seeds=30",))],
)
def test_a_number_of_seeds_is_refused_and_no_fix_guesses(text, overrides):
    error = refuse(SWEEP + text, *overrides)
    assert ("'1-30'" in error.note, "'30-30'" in error.note, error.edits) == (True, True, ())


@pytest.mark.parametrize(("text", "seeds"), [("1", (1,)), ("[3]", (3,)), ("3-3", (3,)), ("1-3", (1, 2, 3))])
def test_seeds_with_one_reading_load(text, seeds):
    assert read(f"{SWEEP}compare: {{seeds: {text}}}").compare.seeds == seeds


@pytest.mark.parametrize("command", [["run", "cable-cut", "--dry-run"], ["fuzz", "hub", "--jobs", "1"]])
def test_a_number_of_seeds_is_refused_by_every_command(command, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert main([*command, "--seeds", "30"]) == 2
    monkeypatch.setenv("IPCHAIN_SEEDS", "30")
    assert main(command) == 2
    assert capsys.readouterr().err.count("'30-30'") == 2


@pytest.mark.parametrize("seeds", [(1,), (7,), (7, 8, 9), (7, 9, 10, 2)])
def test_the_seeds_of_a_printed_command_are_read_back(seeds):
    assert parse_seeds(format_seeds(seeds)) == seeds
