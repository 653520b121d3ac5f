# To change this scenario: ipchain scenarios copy title-in-transit
ipchain: 1
title: Who owns a right whose ledger stops while the title moves to another?
description: >
  The record of title to a mark moves from one ledger to another. Midway one of the two stops for five minutes.
  With the word of the members or of notaries, the title waits. With a lock that opens by the clock, it may double.
  Rights are territorial: what moves is the record of title.
  In one central database the title stays where it is, with one owner.
  The consortia are invented. Simulated, no legal effect.
tags: [several-ledgers]
duration: 9 min

offices: [EM, MT, EE, JP, KR, SG]

parties:
  aurora: {name: Aurora Foods (invented),     home: EM}
  kaze:   {name: Kaze Instruments (invented), home: JP}

ledgers:
  west: {offices: [EM, MT, EE], consensus: raft}
  east: {offices: [JP, KR, SG], consensus: raft}

variants:
  links:
    members:   [{id: bridge, between: [west, east], proof: members, expires: 1 min}]
    notaries:  [{id: bridge, between: [west, east], proof: notaries, notaries: [MT, EE, KR, SG], expires: 1 min}]
    hash-lock: [{id: bridge, between: [west, east], proof: hash-lock, expires: 1 min}]
  faults:                          # 'sent': on its way; 'taken': there, and the sender has not heard of it
    sender:
      - {id: halt, after: hand-over, reaches: taken, for: 5 min, crash: all, ledger: west, say: The west stops}
    receiver:
      - {id: halt, after: hand-over, reaches: sent,  for: 5 min, crash: all, ledger: east, say: The east stops}

compare:
  axes: {links: [members, notaries, hash-lock], faults: [sender, receiver]}
  labels:
    links: {members: proof by members, notaries: proof by notaries, hash-lock: a hash lock}
    faults: {sender: a stopped sender, receiver: a stopped receiver}
  seeds: 1-20
  metrics: [transit_time.max, crossing_time.max]

steps:
  - id: file-mark
    at: 10 s
    say: Aurora files its mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: hand-over
    at: 30 s
    say: EUIPO's ledger gives the title to the eastern one
    move: {right: aurora-mark, at_office: EM, to_office: JP}
  - id: sale                       # it is entered only if the eastern ledger has the title by then
    at: 7 min
    say: Aurora sells the mark to Kaze at JPO
    assign: {right: aurora-mark, at_office: JP, from: aurora, to: kaze}

expect:
  - id: never-two-never-none
    always: one-title
    where: {links: [members, notaries]}
    workstream: regulation
    why: A title goes home only on the receiver's answer, never on its silence
  - id: two-owners
    violates: one-title            # an expected failure, as theory says
    where: {links: hash-lock, faults: sender}
    workstream: technical-standards
    why: The sender's lock lapses by the clock, whether or not the receiver's was opened
  - id: sold-in-the-east
    outcome: {step: sale, is: final}
    where: {links: [members, notaries], faults: sender}
    workstream: use-cases
  - id: the-title-went-home        # the eastern ledger answered: too late
    outcome: {step: sale, is: refused, because: title-elsewhere}
    where: {links: [members, notaries], faults: receiver}
    workstream: use-cases
  - id: the-lock-lapsed            # nobody opened it, so the clock does no harm
    outcome: {step: hand-over, is: refused, because: too-late}
    where: {links: hash-lock, faults: receiver}
    workstream: use-cases

ask:
  - always: one-title
  - owner: aurora-mark
