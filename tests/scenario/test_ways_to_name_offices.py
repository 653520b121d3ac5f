"""Offices, links and cells are named in the same way wherever they occur."""

import jsonschema
import pytest
from ruamel.yaml import YAML

from ipchain.scenario.describing.json_schema import build_scenario_schema
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.sections.faults import FAULT
from ipchain.tools.workbench.syntax import describe_syntax

HEAD = "ipchain: 1\noffices: 4\nduration: 20 s\nload: {rate: 1/s, until: 10 s}\n"


def read(text, *overrides):
    scenario, problems = parse(HEAD + text, "forms.ipchain.yaml", overrides=overrides)
    assert scenario is not None, [problem.text() for problem in problems]
    assert not [problem.message for problem in problems if problem.code in {"W607", "W661"}]
    return scenario


def find_errors(text):
    return [problem for problem in parse(HEAD + text, "forms.ipchain.yaml")[1] if problem.severity == "error"]


def resolve(text, *overrides):
    return [line.partition(" #")[0].rstrip() for line in dump_resolved_yaml(read(text, *overrides)).splitlines()]


@pytest.fixture(scope="module")
def schema():
    return jsonschema.Draft202012Validator(build_scenario_schema())


def validate(schema, text):
    schema.validate(YAML(typ="safe").load(HEAD + text))


# ---- all faults by all ways to name offices -----------------------------------------------------

OTHER_KEYS = {
    "crash": "",
    "pause": "",
    "busy": "each: 5 ms",
    "latency": "delay: 1 s",
    "loss": "share: 10 %",
    "corrupt": "share: 10 %",
    "clog": "",
    "duplicate": "share: 10 %",
    "reorder": "share: 10 %",
    "retry_storm": "every: 1 s",
    "clock_skew": "offset: +1 s",
    "disk": "what: full",
    "byzantine": "behaviour: equivocate",
    "key": "event: lost",
}
FAULTS_WITHOUT_OFFICE = {
    "partition": "'isolate', 'from' and 'bridge' each name offices, so 'office' would be ambiguous",
    "broker": "it strikes the broker, which is no office",
    "relay": "it strikes a link between ledgers",
    "chaos": "it draws its offices at random",
}
SELECTIONS = ["QM", "[QM, QN]", "leader", "follower", "minority", "random 1", "all"]
EXCEPTIONS = {
    **{("byzantine", role): "only invented offices may be Byzantine" for role in ("minority", "random 1", "all")},
    **{("key", selection): "a key belongs to one named office" for selection in SELECTIONS[1:]},
}


def write_fault(kind, key, selection):
    return f"faults: [{{id: f, at: 5 s, for: 5 s, {kind}: {{{key}: {selection}, {OTHER_KEYS[kind]}}}}}]"


def test_every_fault_is_in_the_grid_or_has_a_reason():
    assert sorted([*OTHER_KEYS, *FAULTS_WITHOUT_OFFICE]) == sorted(key.name for key in FAULT.keywords)


@pytest.mark.sampled(37)
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("selection", SELECTIONS)
@pytest.mark.parametrize("kind", OTHER_KEYS)
def test_every_fault_takes_every_selection_under_both_keys(kind, selection, schema):
    texts = [write_fault(kind, key, selection) for key in ("office", "offices")]
    if (kind, selection) in EXCEPTIONS:
        assert all(map(find_errors, texts))
        return
    for text in texts:
        validate(schema, text)
    if (kind, selection) == ("byzantine", "QM"):  # `offices: QM` is released as a list without brackets
        (fault,) = parse(HEAD + texts[1], "forms.ipchain.yaml")[0].faults
        assert fault.what.coalition == ("QM",)
    else:
        assert read(texts[0]).faults == read(texts[1]).faults


def test_a_number_of_byzantine_offices_stands_under_both_keys(schema):
    text = write_fault("byzantine", "office", "2")
    validate(schema, text)
    assert read(text).faults == read(write_fault("byzantine", "offices", "2")).faults


@pytest.mark.sampled(7)
@pytest.mark.parametrize("kind", ["latency", "loss", "corrupt", "clog", "duplicate", "reorder"])
def test_every_fault_of_a_link_takes_both_keys(kind, schema):
    text = write_fault(kind, "between", "[QM, QN]")
    validate(schema, text)
    assert read(text).faults == read(write_fault(kind, "link", "[QM, QN]")).faults


# ---- other groups, overrides and the workbench --------------------------------------------------


@pytest.mark.parametrize(
    ("template", "new", "old"),
    [
        ("network: {links: {%s: [QM, QN], delay: 9 ms}}", "link", "between"),
        ("expect: {eventually: %s}", "converged", "{converged: all}"),
        ("expect: {eventually: {converged: all, %s: QM}}", "at_office", "at_offices"),
        ("expect: {limit: {metric: commit_latency, %s: QM, below: 3 s}}", "at_offices", "at_office"),
    ],
)
def test_other_groups_take_the_same_forms(template, new, old, schema):
    validate(schema, template % new)
    assert resolve(template % new) == resolve(template % old)


@pytest.mark.parametrize(
    ("written", "override", "meant"),
    [
        ("loss: {office: QM, probability: 5 %}", "loss.offices=[QN, QO]", "loss: {office: [QN, QO], probability: 5 %}"),
        ("isolate: QM", "isolate=QN", "partition: {isolate: QN}"),
        ("pause: QM", "pause.office=QN", "pause: QN"),
        ("crash: {offices: QM}", "crash=QN", "crash: QN"),
        (
            "byzantine: {office: [QM, QN], behaviour: equivocate}",
            "byzantine.office=QN",
            "byzantine: {office: QN, behaviour: equivocate}",
        ),
    ],
)
def test_an_override_may_use_either_form(written, override, meant):
    template = "faults: [{id: f, at: 5 s, for: 5 s, %s}]"
    assert read(template % written, f"faults.f.{override}").faults[0].what == read(template % meant).faults[0].what


@pytest.mark.slow
def test_a_load_names_its_offices_with_any_of_the_keys():
    loads = {read("", f"load.{key}=QN").load for key in ("office", "offices", "at_office", "at_offices")}
    assert [load.at_offices for (load,) in loads] == [("QN",)]


@pytest.mark.parametrize(
    "fault",
    [
        "crash: {office: QM, offices: [QN]}",
        "byzantine: {office: [QM], offices: [QN], behaviour: equivocate}",
        "isolate: QM, partition: {isolate: QN}",
        "chaos: {link: [1 s, 5 s]}",
    ],
)
def test_two_forms_at_once_and_other_meanings_stay_errors(fault):
    assert find_errors(f"faults: [{{at: 5 s, {fault}}}]")


@pytest.mark.slow
def test_the_workbench_is_told_of_the_twins():
    faults = describe_syntax()["scenario"]["fields"]["faults"]["item"]["fields"]
    terms = {term[0]: term for term in faults["loss"]["key"]["terms"]}
    assert "offices" in terms["office"]
    assert "between" in terms["link"]


# ---- cells --------------------------------------------------------------------------------------

TWO_BYZANTINE = """\
faults: [{id: attack, at: 5 s, byzantine: {office: QM, behaviour: equivocate}}]
sweep:
  consensus.protocol: [raft, pbft]
  faults.attack.byzantine.office: [QM, [QM, QN]]
"""
NETWORKS = "sweep: {network.delay: [10 ms, 20 ms], network.loss: [0 %, 1 %]}\n"
NAMED = "variants: {network: {near: {delay: 10 ms}, far: {delay: 90 ms, loss: 1 %}}}\n"
NAMED += "compare: {axes: {network: [near, far]}}\n"


def expect_where(where):
    return f"expect: [{{id: mine, always: agreement, where: {{{where}}}}}]"


@pytest.mark.sampled(11)
@pytest.mark.parametrize(
    ("comparison", "where", "cells"),
    [
        (TWO_BYZANTINE, "consensus: pbft, faults.attack.byzantine.office: QM", ["pbft+qm"]),
        (TWO_BYZANTINE, "consensus.protocol: raft, faults.attack.byzantine.office: [QM, QN]", ["raft+1"]),
        (NETWORKS, "network.delay: 10 ms", ["10ms-0", "10ms-1"]),
        (NETWORKS, "network.latency: [10ms, 20 ms], network.loss: 1%", ["10ms-1", "20ms-1"]),
        (NETWORKS, "network: [10ms-0, 20ms-0], network.delay: 20 ms", ["20ms-0"]),
        ("sweep: {duration: [20 s, 30 s]}\n", "duration: 30 s", ["30s"]),
        ("sweep: {load.rate: [1/s, 2/s]}\n", "load.rate: 2/s", ["2-s"]),
        (
            "faults: {id: f, at: 5 s, isolate: QM}\nsweep: {faults.f.isolate: [QM, QN]}\n",
            "faults.f.isolate: QN",
            ["qn"],
        ),
        (NAMED, "network.delay: 90 ms", ["far"]),
    ],
)
def test_where_selects_cells_by_a_path_and_its_value(comparison, where, cells, schema):
    text = comparison + expect_where(where)
    validate(schema, text)
    checked_cells = [cell for cell in load_all_cells(read(text)) if any(check.id == "mine" for check in cell.expect)]
    assert ["+".join(variant for _, variant in cell.cell) for cell in checked_cells] == cells


def test_exclude_and_baseline_take_paths_too(schema):
    filters = "exclude: {network.delay: 10 ms}, baseline: {network.delay: 20 ms, network.loss: 1 %}"
    text = f"{NETWORKS}compare: {{{filters}}}"
    validate(schema, text)
    assert (
        read(text).compare
        == read(f"{NETWORKS}compare: {{exclude: {{network: [10ms-0, 10ms-1]}}, baseline: {{network: 20ms-1}}}}").compare
    )


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("text", "message"),
    [
        (NETWORKS + expect_where("network.delay: [10 ms, 30 ms]"), "no cell has this value"),
        (NETWORKS + expect_where("network.jitter: 1 %"), "does not vary"),
        (NETWORKS + expect_where("network: 10ms-0, network.delay: 20 ms"), "has all these values"),
        (NAMED + expect_where("network.loss: 1 %"), "is not set in near"),
        (NETWORKS + "compare: {exclude: {network.delay: 30 ms}}", "no cell has this value"),
        (NETWORKS + "compare: {exclude: {costs.each: 3 ms}}", "does not vary"),
        (NETWORKS + "compare: {baseline: {network.delay: 10 ms}}", "must be one cell"),
    ],
)
def test_a_filter_that_is_unclear_is_one_error(text, message):
    (error,) = find_errors(text)
    assert message in error.message


def test_the_example_for_missing_axes_loads():
    (error,) = find_errors("compare: {seeds: 1-20}")
    assert "--seeds" in error.message
    axes = error.note.removeprefix("write ").strip("'")
    assert [cell.name for cell in read(f"compare: {{{axes}}}").compare.cells] == ["raft", "pbft"]
