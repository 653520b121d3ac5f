"""Seeded mutants of scenarios, with the mistakes that people make."""

import random
import re

from ipchain.foundation.suggestions import SYNONYMS

FLOW = """\
ipchain: 1
title: A sale  # of a mark
offices: [EM, GB, JP, US]
consensus: {protocol: raft, heartbeat_interval: 100 ms, block_size: 50}
network: {delay: 20 ms, jitter: 10 %}
duration: 60 s
parties: [Ann, Bob]
steps:
  - {id: filing, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann, nice_classes: [9]}}
  - {at: 10 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}  # the sale
load: [{rate: 1/s, register: {kind: design}, until: 20 s}]
faults:
  - {at: 5 s, until: 20 s, crash: GB}
  - {at: 25 s, for: 5 s, loss: {office: US, probability: 10 %}}
ask: {owner: nova}
expect:
  - {always: agreement}
  - {at_end: {right: nova, owner: Bob, status: registered}, label: "Bob's {mark} # 1"}
  - {limit: {metric: commit_latency, stat: mean, below: 5 s}}
"""
BLOCK = """\
# A licence and a motion
ipchain: 1
title: "A licence"
offices:
  - EM
  - GB
  - JP
  - US
consensus: pbft
governance:
  quota: 2/3  # of all members
  voting_period: 30 s
parties:
  Ann: {home: JP}
  Bob: {}
steps:
  - register:
      right: nova
      kind: patent  # not a mark
      at_office: US
      owner: Ann
  # Ten seconds later
  - at: 10 s
    license: {right: nova, at_office: US, from: Ann, to: Bob, territory: [US], exclusive: yes, term: 5 years}
  - id: reform
    propose: {at_office: GB, decision: suspend-office, office: EM}
  - vote: {proposal: reform, ballots: {GB: yes, JP: yes, US: no}}
faults:
- at: 15 s
  until: 25 s
  partition: {isolate: JP}
- at: 30 s
  for: 5 s
  latency: {office: GB, delay: +200 ms}
expect:
  - decision: {proposal: reform, is: rejected}
  - eventually: {converged: all}
  - at_end:
      right: nova
      licensees: [Bob]
"""
FIRST_GUESS = """\
ipchain: 1
title: Crash and restart
offices: [EUIPO, UKIPO, JPO]
consensus: raft
governance: {threshold: 2/3}
start_date: 2026-01-01
duration: 40 seconds
parties: [Ann, Bob]
steps:
  - at: 10 s
    register: {right: p1, kind: trademark, at_office: JPO, owner: Ann, classes: [9, 42]}
  - {at: 12 s, transfer: {right: p1, at_office: JPO, from: Ann, to: Bob}}
  - license: {right: p1, at_office: JP, from: Bob, to: Ann, exclusive: true, territory: [JP], royalty: 5%}
  - {id: motion, propose: {at_office: GB, decision: remove-office, office: EM}}
workload: {rate: 2/s}
faults:
  - {at: 5 s, crash: UKIPO}
  - {at: 20 s, restart: UKIPO}
  - {at: 5 s, for: 15 s, packet_loss: 10%}
  - {at: 5 s, byzantine: primary, behavior: equivocate}
expect:
  - at_end: {converged: true}
  - check: durability
  - invariant: no-double-spend
  - at_end: {right: p1, licensee: Ann}
  - at_end: {proposal: motion, outcome: rejected}
  - limit: {metric: view_changes, above: 0}
metrics: [commit_latency, throughput, messages]
"""
SCENARIOS = (*(FLOW, BLOCK) * 4, FIRST_GUESS)
WRONG_FORMS = (
    (r"\[(\w+(?:, \w+)*)\]", r"\1"),
    (r"\{\w+: ([^{},]+)\}", r"\1"),
    (r"\[(\{.*\})\]", r"\1"),
    (r"(?<=[{ ])\w+: [^{}\[,\n]+, ", ""),
    (r"(\d) s\b", r"\1 seconds"),
    (r"(\d) (?:s|ms|%)", r"\1"),
    (r"\bJP\b", "JPO"),
    (r"\byes\b", "true"),
    (r"\bnova\b", "my_nova"),
    (r"crash: (\w+)", r"crash: {node: \1}"),
)
MISPLACEMENTS = (
    (r"(\w+): \{([^{}]*), (\w+: [^{},]+)\}\}", r"\1: {\2}, \3}"),
    (r"\{(at: \d+ s), (\w+): \{", r"{\2: {\1, "),
    (r", (\w+): \{([^{}]*)\}\}", r", action: \1, \2}"),
    (r"(?m)^(\w+: \{.*), (\w+: [^{},]+)\}$", r"\1}\n\2"),
    (r"(?m)^(consensus: \{.*), (\w+: [^{},]+)\}\n(network: \{.*)\}", r"\1}\n\3, \2}"),
    (r"(?m)^  (voting_period|quota):", r"\1:"),
    (r"(?m)^      (owner|licensees):", r"    \1:"),
    (r"(?m)^(  - \{at: \d+ s), until: (\d+ s), crash: (\w+)\}", r"\1, crash: \3}\n  - {at: \2, restart: \3}"),
    (r"(?m)^  until: (\d+ s)\n(  partition: .*)", r"\2\n- at: \1\n  heal: true"),
    (r"(?m)^(load: .*\n)faults:\n(  - .*\n)", r"\2\1faults:\n"),
)


def mistype(text, rng):
    word = rng.choice(list(re.finditer(r"[A-Za-z_-]{3,}", text)))
    index = rng.randrange(word.start(), word.end() - 1)
    first, second = text[index : index + 2]
    typo = rng.choice((second, first + first + second, second + first, first + rng.choice("aeinrst")))
    return text[:index] + typo + text[index + 2 :]


def use_synonym(text, rng):
    pairs = [(meant, word) for word, meanings in SYNONYMS.items() for meant in meanings]
    return substitute(text, [(rf"(?<![\w-]){meant}(?![\w-])", word) for meant, word in pairs if meant in text], rng)


def substitute(text, rules, rng):
    """Apply one of the rules at one of the places where it matches."""
    matches = [(match, template) for pattern, template in rules for match in re.finditer(pattern, text)]
    match, template = rng.choice(matches)
    return text[: match.start()] + match.expand(template) + text[match.end() :]


def build_mutant(seed):
    rng = random.Random(seed)
    text = SCENARIOS[seed % len(SCENARIOS)]
    for _ in range(rng.randint(1, 3)):
        match rng.randrange(4):
            case 0:
                text = mistype(text, rng)
            case 1:
                text = use_synonym(text, rng)
            case 2:
                text = substitute(text, WRONG_FORMS, rng)
            case _:
                text = substitute(text, (*MISPLACEMENTS, WRONG_FORMS[0]), rng)
    return text.replace("\n", "\r\n") if rng.random() < 0.3 else text
