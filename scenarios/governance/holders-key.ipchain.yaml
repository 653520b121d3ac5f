# To change this scenario: ipchain scenarios copy holders-key
ipchain: 1
title: Who owns a mark that a thief assigned with the owner's stolen key, once a court has ruled?
description: >
  A thief asks the German office to record an assignment of Aurora's mark, in Aurora's name.
  Owners have no keys in the simulator, so a false request that the office accepts stands for a stolen key.
  The assignment is recorded, and the simulator treats it as genuine until a judgment says otherwise.
  Aurora claims the mark, and a court restores it.
  Whoever can restore a right in this way can also take one away: here, the office and the court.
  Everything here is simulated and has no legal effect.
tags: [governance, keys]
duration: 1 min

# ---- who takes part ---------------------------------------------------------
offices:                                # QM to QY are free for invented offices
  DE: {}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Court (invented), near: DE, role: court}

parties:
  aurora: {name: Aurora Foods (invented),  home: DE}
  fence:  {name: Nightly Trade (invented), home: DE}

# ---- what happens -----------------------------------------------------------
steps:
  - id: filing
    at: 5 s
    label: Aurora files the word mark AURORA in Germany
    register: {right: aurora-mark, kind: trade-mark, at_office: DE, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: false-sale
    label: A thief, posing as Aurora, assigns AURORA to Nightly Trade
    assign: {right: aurora-mark, at_office: DE, from: aurora, to: fence}

  - id: claim
    label: Aurora claims that it still owns the mark
    challenge: {right: aurora-mark, at_office: DE, by: aurora, ground: title}

  - id: stop
    label: The court freezes the mark
    freeze: {right: aurora-mark, at_office: QR}

  - id: judgment
    label: The court upholds the claim
    decide: {challenge: claim, at_office: QR, upheld: yes}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-false-sale-is-entered
    outcome: {step: false-sale, is: committed}
    workstream: technical-standards
    why: A ledger cannot tell a thief from the owner

  - id: the-mark-comes-back
    at_end: {right: aurora-mark, owner: aurora}
    workstream: regulation
    why: The owner needs no key to recover its right

  - id: dealings-can-be-stopped
    outcome: {step: stop, is: committed}
    workstream: regulation

  - id: the-judgment-is-entered
    outcome: {step: judgment, is: committed}
    workstream: governance

  - id: the-false-sale-stays-on-the-ledger
    always: durability
    workstream: technical-standards

# ---- what is asked ----------------------------------------------------------
ask:
  owner: aurora-mark
