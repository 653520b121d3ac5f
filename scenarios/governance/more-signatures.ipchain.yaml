# To change this scenario: ipchain scenarios copy more-signatures
ipchain: 1
title: Is a pending assignment committed if the offices raise the number of required signatures meanwhile?
description: >
  An assignment needs the signatures of two offices, as under an endorsement policy of Hyperledger
  Fabric. UKIPO collects them, but is cut off before the entry is ordered. Meanwhile the others
  raise the number to three. An entry is checked against the rule in force at its block, so the
  assignment must be filed again. Everything here is simulated and has no legal effect.
tags: [governance]
calendar: 2026-03-02
duration: 3 min
offices: [DE, EM, GB, JP, US]
parties:
  aurora: {name: Aurora Foods (invented), home: GB}
  borealis: {name: Borealis Brands (invented), home: DE}

consensus: {protocol: raft, first_leader: EM}
governance:
  endorse: {assign: 2}

steps:
  - id: filing
    at: 10 s
    label: Aurora files a mark in the UK
    register: {right: aurora-mark, kind: trade-mark, at_office: GB, owner: aurora, nice_classes: [30]}

  - id: sale
    at: 30 s
    label: Aurora assigns it to Borealis, and a second office signs
    assign: {right: aurora-mark, at_office: GB, from: aurora, to: borealis}

  - id: three-signatures
    at: 40 s
    label: EUIPO proposes that an assignment needs three signatures
    propose: {at_office: EM, decision: upgrade, endorse: {assign: 3}}

  - id: ballots
    label: Four offices vote in favour
    vote: {proposal: three-signatures, ballots: {DE: yes, EM: yes, JP: yes, US: yes}}

  - id: sale-again
    at: 1 min 30 s
    label: The assignment is filed again, and three offices sign
    assign: {right: aurora-mark, at_office: GB, from: aurora, to: borealis}

faults:
  - id: uk-cut-off
    after: sale
    reaches: accepted
    partition: {isolate: GB}
    for: 40 s
    label: UKIPO is cut off just after it has received the assignment

expect:
  - id: the-rule-changes
    decision: {proposal: three-signatures, is: adopted}
    workstream: governance

  - id: the-sale-is-refused
    outcome: {step: sale, is: refused}
    workstream: governance
    why: It was endorsed under the old rule, and ordered under the new one

  - id: each-block-has-its-rule
    always: endorsed-as-required
    workstream: technical-standards

  - id: the-second-try-is-entered
    outcome: {step: sale-again, is: committed}
    workstream: use-cases
    why: A rule that is adopted with 'from_block' leaves time for pending entries

  - id: borealis-owns-the-mark
    at_end: {right: aurora-mark, owner: borealis}
    workstream: use-cases

ask:
  outcome: sale
  but_for: [uk-cut-off, ballots, central=EM]
