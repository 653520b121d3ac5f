# To change this scenario: ipchain scenarios copy tour
ipchain: 1
title: A trade mark is assigned during a leader crash
description: >
  Four offices share one ledger. A trade mark is registered at EUIPO and UKIPO. Just before it is
  assigned, the leader crashes. The new owner then grants a licence, and the offices vote on a rule.
  Everything here is simulated and has no legal effect.
tags: [demo, trade-mark, licence, crash, governance]
seed: 1
duration: 22 s

# ---- who takes part ---------------------------------------------------------
offices: [CA, EM, GB, JP]          # WIPO ST.3 codes: Canada, European Union, United Kingdom, Japan

parties:
  aurora:   {name: Aurora Foods (invented),     home: EM}
  borealis: {name: Borealis Trading (invented), home: EM}
  cedar:    {name: Cedar Stores (invented),     home: GB}

# ---- how the offices agree --------------------------------------------------
consensus: {protocol: pbft}        # a block needs 3 of 4 offices; one may crash or be Byzantine
governance: {model: one-office-one-vote, quota: 2/3}
network: {profile: geographic}     # latency follows the distance between the offices

# ---- what happens -----------------------------------------------------------
steps:                             # a step without 'at' follows the one before it
  - id: eu-filing
    at: 1 s
    label: Aurora files the mark NOVA at EUIPO
    register: {right: nova, kind: trade-mark, at_office: EM, owner: aurora, words: NOVA, nice_classes: [30]}

  - id: uk-filing                  # a national application, not a Madrid designation
    label: Aurora also files NOVA directly at UKIPO
    extend: {right: nova, at_office: EM, to: [GB], route: direct}

  - id: registration               # only the legal calendar jumps, past both opposition periods
    label: Six months later, both are registered
    jump: 6 months

  - id: assignment
    at: 7 s                        # one second after the crash (see faults)
    label: Aurora assigns both to Borealis at EUIPO
    assign: {right: nova, at_office: EM, from: aurora, to: borealis}

  - id: licence
    label: Borealis licenses both to Cedar at EUIPO
    license: {right: nova, at_office: EM, from: borealis, to: cedar, territory: [EM, GB]}

  - id: motion
    at: 18 s
    label: UKIPO proposes co-signing of assignments
    propose: {at_office: GB, decision: upgrade, endorse: {assign: 2}}

  - id: ballots
    label: Three offices vote for it, one against
    vote: {proposal: motion, ballots: {CA: yes, EM: yes, GB: yes, JP: no}}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: leader-crash
    at: 6 s
    for: 8 s
    label: The leader crashes
    crash: leader                  # by role, so that the file also fits other consensus protocols

# ---- what must hold ---------------------------------------------------------
expect:                            # 'workstream' groups the results in the report
  - id: no-fork
    always: agreement
    workstream: technical-standards

  - id: assignment-commits
    limit: {metric: commit_latency, of: assign, stat: max, below: 10 s}
    workstream: use-cases
    why: A crash may delay a request, but must not lose it

  - id: crashed-office-catches-up
    eventually: {converged: all}
    after: leader-crash ends
    within: 5 s
    workstream: technical-standards

  - id: every-copy-shows-the-new-owner
    at_end: {right: nova, status: registered, owner: borealis, licensees: [cedar], at_offices: all}
    workstream: use-cases

  - id: each-office-must-record
    legal_effect: {of: assignment, in: [EM], not_in: [GB]}
    workstream: regulation
    why: The shared ledger does not replace recordal at UKIPO

  - id: motion-is-adopted
    decision: {proposal: motion, is: adopted}
    workstream: governance

# ---- what is asked ----------------------------------------------------------
ask:
  legal_effect: assignment
