# To change this scenario: ipchain scenarios copy joint-rewrite
ipchain: 1
title: Is it noticed if all offices together roll back an assignment?
description: >
  Four invented offices collude to roll the ledger back to an earlier copy. An assignment
  vanishes, the mark is assigned again, and no office objects: consensus does not protect
  against all members together. An external witness stores the hash of the latest block, as a
  public blockchain or a transparency log would, and finds it missing at its next check. It does
  so equally soon with a central database. If it checks too seldom, only the first assignee's
  certificate reveals the rewrite. Everything here is simulated and has no legal effect.
tags: [governance, witness]
duration: 2 min

# ---- who takes part ---------------------------------------------------------
offices:                                # QM to QY are free for invented offices
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}

parties:
  aurora:   {name: Aurora Foods (invented),    home: QM}
  borealis: {name: Borealis Brands (invented), home: QM}
  friend:   {name: Nightly Trade (invented),   home: QM}

# ---- how the offices agree --------------------------------------------------
consensus: pbft
witness: {reads: QM, every: 30 s}

# ---- what happens -----------------------------------------------------------
steps:
  - id: filing
    at: 5 s
    label: Aurora files the word mark AURORA at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: sale
    at: 20 s
    label: Aurora assigns the mark to Borealis
    assign: {right: aurora-mark, at_office: QM, from: aurora, to: borealis}

  - id: receipt
    label: Borealis gets a certificate of the assignment
    certify: {right: aurora-mark, at_office: QM}

  - id: second-sale
    at: 70 s
    label: Aurora assigns the mark again, to Nightly
    assign: {right: aurora-mark, at_office: QM, from: aurora, to: friend}

  - id: complaint
    at: 100 s
    label: Borealis presents its certificate to Norland
    verify: {certificate_of: receipt, at_office: QN}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: rewrite
    at: 15 s                            # the copy is made now
    until: 40 s                         # and restored now
    label: All offices save a copy of the ledger, to roll back to it later
    disk: {office: all, what: rolled-back}

  - id: standstill
    at: 40 s
    for: 2 s                            # a message still in transit would reveal the rollback
    label: All offices shut down briefly
    crash: all

# ---- what must hold ---------------------------------------------------------
built_in: off                           # the built-in invariants assume that offices keep what they have signed
expect:
  - id: the-sale-is-lost
    violates: durability
    workstream: technical-standards

  - id: no-office-objects
    outcome: {step: second-sale, is: committed}
    workstream: governance
    why: Consensus protects against a few members, not against all of them

  - id: the-witness-notices
    violates: witness-agrees
    workstream: governance

  - id: witnessed-soon
    limit: {metric: time_to_witnessed, at_most: 31 s}
    workstream: technical-standards

  - id: the-second-buyer-owns-it
    at_end: {right: aurora-mark, owner: friend}
    workstream: regulation
    why: A witness notices a rewrite, but does not undo it

# ---- what is asked ----------------------------------------------------------
ask:
  noticed: sale
  but_for: [witness.every=6 h, central=QM]
