# To change this scenario: ipchain scenarios copy only-cut-off
ipchain: 1
title: Do the copies stay consistent if two of five offices invoke the emergency clause during a partition?
description: >
  EUIPO and UKIPO lose contact with the other three offices, and invoke the emergency
  clause. They cannot tell a partition from a crash. The other three are a majority and
  have never stopped. When the partition heals, the two ledgers do not merge. The clause
  is a proposal of this project. Everything here is simulated and has no legal effect.
tags: [governance]
calendar: 2026-03-02
duration: 9 min
offices: [EM, GB, JP, KR, US]
parties:
  aurora: {name: Aurora Foods (invented), home: EM}
  borealis: {name: Borealis Brands (invented), home: GB}

consensus: raft
governance:
  emergency: {signers: [EM, GB], after: 5 min}

steps:
  - id: filing
    at: 10 s
    label: Aurora files a mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, nice_classes: [30]}

  - id: filing-in-japan
    at: 2 min
    label: Borealis files a mark in Japan, and the three offices there commit it
    register: {right: borealis-mark, kind: trade-mark, at_office: JP, owner: borealis, nice_classes: [25]}

  - id: refounding
    at: 6 min 10 s
    label: After five minutes without a quorum, EUIPO and UKIPO sign the last block and declare themselves the members
    refound: {at_office: EM, members: [EM, GB]}

  - id: sale
    label: Aurora assigns its mark to Borealis, and EUIPO and UKIPO commit it
    assign: {right: aurora-mark, at_office: EM, from: aurora, to: borealis}

faults:
  - id: line-cut
    at: 1 min
    partition: {groups: [[EM, GB], [JP, KR, US]]}
    for: 6 min
    label: EUIPO and UKIPO are cut off from the other three offices

expect:
  - id: three-go-on
    outcome: {step: filing-in-japan, is: committed}
    workstream: use-cases
    why: Three of five are a majority

  - id: two-go-on
    outcome: {step: refounding, is: committed}
    workstream: governance

  - id: the-clause-was-kept
    always: refounded-by-clause
    workstream: governance
    why: Nobody broke a rule; the clause itself allows this

  - id: the-sale-is-entered
    outcome: {step: sale, is: committed}
    workstream: use-cases

  - id: the-register-splits
    violates: agreement
    workstream: governance

ask:
  always: agreement
  but_for: [line-cut, refounding, central=EM]
