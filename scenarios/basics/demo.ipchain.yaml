# To change this scenario: ipchain scenarios copy demo
ipchain: 1
title: Who owns a mark that is assigned while the leader is down?
description: >
  Four offices share one ledger. A trade mark is registered at EUIPO and UKIPO. Just before it is assigned,
  the leader crashes. The new owner then grants a licence, and the offices vote on a rule.
  Everything here is simulated and has no legal effect.
tags: [demo, trade-mark, licence, crash, governance]
seed: 1
duration: 28 s

offices: [CA, EM, GB, JP]          # WIPO ST.3 codes: Canada, European Union, United Kingdom, Japan
parties:
  aurora:   {name: Aurora (invented),   home: EM}
  borealis: {name: Borealis (invented), home: GB}
  cedar:    {name: Cedar (invented),    home: EM}

consensus: {model: pbft}           # a block needs 3 of 4 offices; one may crash or be Byzantine
governance: {model: one-office-one-vote, quota: 2/3}
network: {profile: geographic}     # latency follows the distance between the offices

steps:                             # a step without `at` follows the one before it
  - at: 1 s
    say: Aurora files the mark NOVA at EUIPO
    register: {right: nova, kind: trade-mark, at_office: EM, owner: aurora, words: NOVA, nice_classes: [30]}

  - say: Aurora files NOVA directly at UKIPO too
    extend: {right: nova, at_office: EM, to: [GB], route: direct}

  - id: six-months
    say: Six months pass unopposed; both offices register NOVA
    jump: 6 months

  - id: assignment
    at: 9 s                        # one second after the crash
    say: Aurora assigns both marks to Borealis at EUIPO
    assign: {right: nova, at_office: EM, from: aurora, to: borealis}

  - id: licence
    say: Borealis licenses both marks to Cedar at EUIPO
    license: {right: nova, at_office: EM, from: borealis, to: cedar, territory: [EM, GB]}

  - id: motion
    at: 21 s
    say: UKIPO proposes that two offices sign each assignment
    propose: {at_office: GB, decision: upgrade, endorse: {assign: 2}}

  - say: Three offices vote for the motion, and JPO against
    vote: {proposal: motion, ballots: {CA: yes, EM: yes, GB: yes, JP: no}}

faults:
  - id: crash
    at: 8 s
    for: 10 s
    say: The leader crashes
    crash: leader                  # by role, so that the file fits any consensus model

expect:
  - {always: same-ledger}
  - {limit: {metric: leader_changes, at_least: 1}}
  - {outcome: {step: assignment, is: final}, within: 10 s}
  - {eventually: {same_ledger: all}, after: crash ends, within: 5 s}
  - {at_end: {right: nova, status: registered, owner: borealis, licensees: [cedar], at_offices: all}}
  - {decision: {proposal: motion, is: adopted}}

ask:
  legal_effect: assignment
