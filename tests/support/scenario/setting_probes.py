"""Runs a scenario with two values of one key, and compares what users see. The data is in `setting_probes/`.

A *base* is a scenario in which its *probes* ought to matter. A *context* changes a base, for example its protocol.
"""

from copy import deepcopy
from functools import cache, partial
from pathlib import Path

import ipchain
from ipchain.consensus.catalogue import MODELS
from ipchain.problems import ScenarioError
from ipchain.scenario.files import CodeAccess, make_source_in_memory
from ipchain.scenario.loader import load
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.yaml.tree import read_tree
from ipchain.scenario.yaml.writing import format_yaml_document
from ipchain.simulator import runner

FOLDER = Path(__file__).parents[2] / "scenario" / "setting_probes"
FILES = {path.name: path.read_bytes() for path in FOLDER.iterdir() if path.is_file()}
FILES["naysayer.py"] = b"def vote(motion):\n    return 'no'\n"
ABSENT = "absent"
"""The value of a probe that leaves the key out."""
OTHER_OFFICES = ["CN", "DE", "FR", "IT"]


def read_data(name):
    return strip_positions(read_tree(FILES[name].decode(), name))


BASES = read_data("probes.yaml")


def put(document, path, value):
    """Set the value at a dotted path, or remove the key."""
    *parents, last = (int(key) if key.isdigit() else key for key in path.split("."))
    for key in parents:
        if value == ABSENT and isinstance(document, dict) and key not in document:
            return
        document = document[key] if isinstance(key, int) else document.setdefault(key, {})
    if value == ABSENT:
        document.pop(last, None)
    else:
        document[last] = deepcopy(value)


def merge(old, new):
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return deepcopy(new)
    return {**old, **{key: merge(old.get(key), value) for key, value in new.items()}}


def build_base(name):
    base = BASES[name]
    return merge(build_base(base["from"]) if "from" in base else {"ipchain": "1"}, base.get("with", {}))


def build_documents(name, path, probe):
    """Build the base with each of the probe's two values. A third value replaces the group that holds the key."""
    first, second, *group = probe
    documents = []
    for value in (first, second):
        document = build_base(name)
        if group:
            put(document, path.rpartition(".")[0], *group)
        put(document, path, value)
        documents.append(document)
    return documents


def add_another_ledger(document, *, is_first):
    """Make the scenario one of two ledgers, with its own consensus and governance."""
    own = {"offices": list(document["offices"])}
    own |= {key: document.pop(key) for key in ("consensus", "governance") if key in document}
    ledgers = [("own", own), ("other", {"offices": OTHER_OFFICES})]
    document["ledgers"] = dict(ledgers if is_first else reversed(ledgers))
    document["offices"] |= {office: {} for office in OTHER_OFFICES}
    for row in (*document.get("load", ()), *document.get("faults", ())):
        row["ledger"] = "own"


def add_dates(document):
    del document["duration"]
    document["steps"][0]["at"] = "2026-03-02 09:00"
    document["faults"][0] |= {"at": "2026-03-02 08:00", "for": "10 s"}


def set_default(path, value, document):
    """Set a value of the context, unless the probe is about that key."""
    *parents, key = path.split(".")
    for parent in parents:
        document = document.setdefault(parent, {})
    document.setdefault(key, value)


CONTEXTS = {
    **{name: partial(set_default, "consensus.protocol", name) for name in MODELS},
    **{name: partial(set_default, "registers", name) for name in ("separate", "cross-checked")},
    **{name: partial(set_default, "recordal", name) for name in ("each-office", "forwarded")},
    "plain": lambda _document: None,
    "lone": lambda document: document.setdefault("consensus", {}).update(protocol="hub", alone="yes"),
    "first": partial(add_another_ledger, is_first=True),
    "second": partial(add_another_ledger, is_first=False),
    "dated": add_dates,
    "short-trace": partial(set_default, "trace", "short"),
    "skip-quiet": partial(set_default, "skip_quiet", "yes"),
    "independent": partial(set_default, "independent_execution", "yes"),
}


def load_probe(text, files=None, overrides=()):
    source = make_source_in_memory("probe.ipchain.yaml", text.encode(), FILES | (files or {}))
    return ipchain.Scenario(load(source, overrides=overrides, code=CodeAccess(allows_all=True)))


def list_events(result):
    return [(now, type(event).__name__) for part in (result, *result.parts.values()) for now, event in part.trace]


@cache
def observe_events(text):
    """Hash the kinds and times of a run's events. None stands for a comparison, which keeps no events."""
    scenario = load_probe(text).value
    if scenario.compare:
        return None
    return hash(tuple(list_events(runner.run(scenario, measured=False, judges_unexpected=False))))


@cache
def observe_results(text):
    """Hash what users see of a run. Its own hashes are left out, since they may change although nothing else does."""
    scenario = load_probe(text)
    if scenario.cells:
        return hash(repr(list(ipchain.compare(scenario, jobs=1).summary())))
    result = ipchain.run(scenario)
    runs = [result, *result.parts.values()]
    metrics = [(metric.name, metric.stats, metric.detail) for run in runs for metric in run.measurements]
    return hash(repr((metrics, list_events(result), list(result.requests), list(result.decisions))))


def judge(name, context, path, probe):
    """Return `effective`, `no effect`, or `refused` with the errors. A warning excuses nothing."""
    texts = []
    for document in build_documents(name, path, probe):
        CONTEXTS[context](document)
        texts.append(format_yaml_document(document))

    first, second = texts
    try:
        # Most values change the events, which spares the work of measuring.
        is_effective = any(observe(first) != observe(second) for observe in (observe_events, observe_results))
    except ScenarioError as error:
        errors = [f"{problem.code} {problem.message}" for problem in error.problems if problem.severity == "error"]
        return f"refused: {'; '.join(errors)}"
    return "effective" if is_effective else "no effect"
