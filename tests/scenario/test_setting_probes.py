"""Every setting that a scenario states changes the run, or is refused, however it is given."""

import re

import pytest

from ipchain.scenario.yaml.writing import format_inline_yaml, format_yaml_document
from tests.support.scenario.setting_probes import ABSENT, BASES, build_documents, judge, load_probe, put, read_data
from tests.support.simulator.format_edits import KEYS

FIRST_CONTEXTS_IN_CI = {
    "measured", "routed", "replaying", "raft", "spaced", "voting", "weighing", "chair", "calendar", "following",
    "lied-to", "timed", "byzantine", "compared", "faulty", "majority", "story", "tendermint",
    "three-ledgers", "quiet",
}  # fmt: skip
FIRST_CONTEXTS = [pytest.param(name, marks=() if name in FIRST_CONTEXTS_IN_CI else pytest.mark.broad) for name in BASES]
FURTHER_CONTEXTS_IN_CI = {
    ("renewing", "second"),
    ("failover", "second"),
    ("motions", "hub"),
    ("quiet", "pbft"),
    ("faulty", "pbft"),
    ("tuned", "tendermint"),
    ("chambers", "second"),
}
FURTHER_CONTEXTS = [
    pytest.param(name, context, marks=() if (name, context) in FURTHER_CONTEXTS_IN_CI else pytest.mark.broad)
    for name, base in BASES.items()
    for context in base["contexts"][1:]
]


def list_declared_keys(path):
    """List the declared keys along a probe's path, which also has names and numbers."""
    keys = []
    for segment in path.split("."):
        key = ".".join((*keys[-1:], segment))
        if key in KEYS:
            keys.append(key)
    return keys


def find_unprobed_keys(declared_keys):
    probed = {key for base in BASES.values() for path in base["probes"] for key in list_declared_keys(path)}
    # The contexts `first` and `second` move these sections into a ledger.
    probed |= {f"ledgers.{key}" for key in probed if key.startswith(("consensus", "governance"))}
    unprobed = set(declared_keys) - probed
    return {key for key in unprobed if key.rpartition(".")[0] not in unprobed}


def test_every_declared_key_has_a_probe_or_a_reason_for_none():
    assert find_unprobed_keys(KEYS) == read_data("unprobed.yaml").keys()


def test_a_new_key_is_found_to_have_no_probe():
    new_keys = {"network.tides", "faults.crash.loudly", "weather"}
    assert find_unprobed_keys([*KEYS, *new_keys]) - find_unprobed_keys(KEYS) == new_keys


def test_every_exception_names_a_context_and_a_probe_of_its_base():
    for base in BASES.values():
        for context, reasons in base.get("no effect", {}).items():
            assert context in base["contexts"]
            assert reasons.keys() <= base["probes"].keys()


@pytest.mark.slow
def test_a_value_without_effect_is_noticed():
    assert judge("quiet", "raft", "offices.QM.name", ["Meridia", "Norland"]) == "no effect"


def judge_probes(name, context):
    """Judge the probes of a base, and check that exactly its exceptions have no effect. Return the refusals."""
    base = BASES[name]
    verdicts = {path: judge(name, context, path, probe) for path, probe in base["probes"].items()}
    exceptions = base.get("no effect", {}).get(context, {})

    assert {path for path, verdict in verdicts.items() if verdict == "no effect"} == exceptions.keys()
    return {path: verdict for path, verdict in verdicts.items() if verdict.startswith("refused")}


@pytest.mark.slow
@pytest.mark.parametrize("name", FIRST_CONTEXTS)
def test_every_probe_has_an_effect_in_the_first_context(name):
    base = BASES[name]
    context = base["contexts"][0]
    assert judge_probes(name, context) == {}
    for path, probe in base.get("refused", {}).items():
        assert judge(name, context, path, probe).startswith("refused: E209"), path


@pytest.mark.slow
@pytest.mark.parametrize(("name", "context"), FURTHER_CONTEXTS)
def test_every_probe_has_an_effect_or_is_refused_in_a_further_context(name, context):
    refusals = judge_probes(name, context)
    assert len(refusals) < len(BASES[name]["probes"]), refusals


# ---- the ways to give a value --------------------------------------------------------------------

FIELDS = (
    "calendar", "law", "seed", "duration_us", "parties", "consensus", "governance", "network", "costs", "clients",
    "steps", "load", "faults", "chaos", "warm_up_us", "budget", "ledgers", "links", "voting", "witness",
    "signature_sizes", "skip_quiet", "trace", "recordal", "deadline_us", "counts_idle_tail", "assumed_facts",
)  # fmt: skip


def describe(scenario):
    """Describe the values that decide a run, without their lines."""
    model = scenario.value
    values = {field: getattr(model, field) for field in FIELDS}
    values["offices"] = [
        (office.code, office.weight, office.review_us, office.latitude_udeg, office.legal.registers)
        for office in model.offices
    ]
    return {field: re.sub(r"line=\d+", "", repr(value)) for field, value in values.items()}


def load_by_extends(before, after, path):
    keys = re.split(r"\.\d+\b", path)[0]  # a list without ids is replaced as a whole
    value = after
    for key in keys.split("."):
        value = value[key]
    derived = {"ipchain": "1", "extends": "base.ipchain.yaml"}
    put(derived, keys, value)
    return load_probe(format_yaml_document(derived), {"base.ipchain.yaml": format_yaml_document(before).encode()})


@pytest.mark.slow
@pytest.mark.sampled_in_ci(74)
@pytest.mark.parametrize(
    ("name", "path"), [(name, path) for name, base in BASES.items() if name != "compared" for path in base["probes"]]
)
def test_a_value_means_the_same_by_set_extends_and_sweep_and_in_the_resolved_file(name, path):
    probe = BASES[name]["probes"][path]
    before, after = build_documents(name, path, probe)
    first, second = probe[:2]
    written = load_probe(format_yaml_document(after))
    routes = {"resolved": load_probe(written.resolved())}
    if second != ABSENT:
        sweep = {path: [second] if first == ABSENT else [first, second]}
        routes["set"] = load_probe(format_yaml_document(before), overrides=[f"{path}={format_inline_yaml(second)}"])
        routes["extends"] = load_by_extends(before, after, path)
        if not path.startswith(("seed", "measure.", "budget.")):  # these belong to the whole comparison
            *_, routes["sweep"] = load_probe(format_yaml_document(before | {"sweep": sweep})).cells.values()

    expected = describe(written)
    for route, scenario in routes.items():
        assert describe(scenario) == expected, route
