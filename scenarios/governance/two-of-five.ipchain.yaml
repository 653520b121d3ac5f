# To change this scenario: ipchain scenarios copy two-of-five
ipchain: 1
title: Can two of five offices still commit an assignment after the other three have failed for good?
description: >
  Three of five offices fail for good. The other two are not a quorum: they can neither commit an entry
  nor expel the three. An emergency clause, agreed beforehand, lets them continue after five minutes.
  The clause is a proposal of this project. Everything here is simulated and has no legal effect.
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

  - id: sale
    at: 2 min
    label: Aurora assigns the mark to Borealis, and the entry waits
    assign: {right: aurora-mark, at_office: EM, from: aurora, to: borealis}

  - id: first-try
    at: 3 min
    label: EUIPO tries to invoke the emergency clause after two minutes
    refound: {at_office: EM, members: [EM, GB]}

  - id: refounding
    at: 6 min 10 s
    label: After five minutes without a quorum, EUIPO and UKIPO sign the last block and declare themselves the members
    refound: {at_office: EM, members: [EM, GB]}

faults:
  - id: three-fail
    at: 1 min
    crash: [JP, KR, US]
    for: 8 min
    label: The offices of Japan, Korea and the United States crash and never restart

expect:
  - id: not-before-five-minutes
    outcome: {step: first-try, is: refused}
    workstream: governance
    why: A short outage must not change who the members are

  - id: two-go-on
    outcome: {step: refounding, is: committed}
    workstream: governance

  - id: the-waiting-sale-is-entered
    outcome: {step: sale, is: committed}
    workstream: use-cases
    why: EUIPO kept the request, and puts it on the new ledger

  - id: nothing-final-is-lost
    always: durability
    workstream: technical-standards

  - id: there-is-one-register
    always: agreement
    workstream: technical-standards

ask:
  outcome: sale
  but_for: [refounding, central=JP]
