"""What users can pickle, and what they read from it afterwards. `make.py` stores both."""

import json
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

import ipchain

SCENARIO = """\
ipchain: 1
title: A mark is sold while an office is down
duration: 20 s
offices: [EM, JP, PL, US]
parties:
  ann: {name: Ann (invented), home: PL}
  bob: {name: Bob (invented), home: JP}
load:
  - {register: {kind: design}, rate: 30 / min, until: 10 s}
steps:
  - {id: filing, at: 3 s, register: {right: mark, kind: trade-mark, at_office: JP, owner: ann}}
  - {id: sale, at: 6 s, assign: {right: mark, at_office: JP, from: ann, to: bob}}
  - {id: licence, at: 7 s, license: {right: mark, at_office: JP, from: bob, to: ann, territory: [JP], term: 5 years}}
  - {id: second-sale, at: 7 s, assign: {right: mark, at_office: JP, from: ann, to: bob}}
  - {id: motion, at: 7 s, propose: {at_office: EM, decision: suspend-office, office: US, open_for: 8 s}}
  - {id: ballots, vote: {proposal: motion, ballots: {EM: yes, JP: no, PL: no}}}
faults:
  - {id: down, at: 5 s, for: 3 s, crash: US}
expect:
  - {id: sold, outcome: {step: sale, is: final}}
  - {id: quick, limit: {metric: time_to_final, stat: max, below: 10 s}}
"""
COMPARED = """\
variants:
  consensus: {raft: {model: raft}, pbft: {model: pbft}}
compare: {axes: {consensus: [raft, pbft]}, seeds: 1-2, metrics: [time_to_final.max]}
"""


def table(one):
    return one.name, one.grain, one.meanings, list(one)


def fields(names):
    return lambda one: [getattr(one, name) for name in names.split()]


def verdicts(some):
    return [fields("id kind severity finding required observed checks offices line evidence")(one) for one in some]


def answer(one):
    return str(one), one.text("zh"), one.register


TABLES = ("expectations", "requests", "events", "offices", "series", "votes", "decisions", "scorecard")
KINDS = {
    **{name: (lambda r, _, name=name: getattr(r, name), table) for name in TABLES},
    "runs": (lambda _, c: c.runs, table),
    "summary": (lambda _, c: c.summary("time_to_final.max"), table),
    "metrics": (lambda r, _: r.metrics, lambda one: (one["time_to_final"].max, list(one.to_frame()))),
    "metric": (lambda r, _: r.metrics["time_to_final"], fields("name unit max mean")),
    "verdicts": (lambda r, _: r.verdicts, verdicts),
    "provenance": (lambda r, _: r.provenance, fields("ipchain seed trace_sha256")),
    "page": (lambda r, _: r.report(), lambda one: len(one.html)),
    "right": (lambda r, _: r.right("mark"), lambda one: list(one.history)),
    "ledger": (lambda r, _: r.ledger("JP"), lambda one: list(one.entries())),
    "governance": (lambda r, _: r.governance, lambda one: (one.veto_players, list(one.power()))),
    "view": (lambda r, _: r.at("10 s").office("JP").state.right("mark"), fields("owners kind licensees")),
    "scenario": (lambda r, _: r.scenario, lambda one: (one.name, ipchain.run(one).ok)),
    "answer": (lambda r, _: r.answer, answer),
    "comparison answer": (lambda _, c: c.answer, answer),
}
"""How each object is taken from a result and a comparison, and what is read from it."""


def facts(kind, value):
    return json.loads(json.dumps(KINDS[kind][1](value), default=str))


def objects():
    with TemporaryDirectory() as folder, chdir(folder):  # pickles keep the paths as given
        Path("sale.ipchain.yaml").write_text(SCENARIO)
        Path("two.ipchain.yaml").write_text(SCENARIO + COMPARED)
        result = ipchain.run(Path("sale.ipchain.yaml"))
        comparison = ipchain.compare(ipchain.load(Path("two.ipchain.yaml")), jobs=1)
        return {kind: take(result, comparison) for kind, (take, _) in KINDS.items()}
