# To change this scenario: ipchain scenarios copy new-voting-key
ipchain: 1
title: Can an office change the key with which it votes, while the register goes on?
description: >
  Every office has a key with which it signs its votes on blocks, beside the one for its entries.
  Norland changes it as planned. Meridia learns that somebody has copied its own: its recovery key, which lies in a
  safe, revokes the copied key and brings a new one.
  Both changes are entries of the ledger, so all offices stop believing the old key with the same block.
  What was decided before keeps its proof, and the register never stands still.
  Everything here is simulated and has no legal effect.
tags: [governance, keys]
duration: 3 min

# ---- who takes part ---------------------------------------------------------
offices:                                # QM to QY are free for invented offices
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}

parties:
  aurora: {name: Aurora Foods (invented), home: QM}

# ---- how the offices agree --------------------------------------------------
consensus: tendermint                   # a new key counts two blocks after the change; 'hub' has no such change

# ---- what happens -----------------------------------------------------------
load:
  - id: filings
    register: {kind: trade-mark}
    rate: 1 / s
    at_offices: [QM, QN]
    until: 150 s

steps:
  - id: new-safe
    at: 20 s
    say: Meridia moves its safe, and changes the recovery key in it; the old one agrees
    rotate-key: {at_office: QM, role: recovery}

  - id: planned-change
    at: 30 s
    say: Norland changes the key with which it votes; the old one agrees
    rotate-key: {at_office: QN, role: consensus}

  - id: filing-at-norland
    say: Aurora registers a mark at Norland, which votes with its new key
    register: {right: aurora-north, kind: trade-mark, at_office: QN, owner: aurora, nice_classes: [30]}

  - id: filing-at-meridia
    at: 2 min
    say: Aurora registers a mark at Meridia, which has a new key as well
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: copied
    at: 1 min
    for: 30 s                           # then Meridia notices
    say: Somebody has a copy of the key with which Meridia votes
    key: {office: QM, event: stolen, role: consensus}

  - id: restart
    at: 31 s
    for: 5 s
    say: Norland stops between the change and its first vote with the new key
    crash: QN

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-new-recovery-key-counts
    outcome: {step: new-safe, is: final}
    within: 20 s
    workstream: governance
    why: It alone can revoke the copied key a minute later

  - id: no-vote-under-an-ended-key
    always: keys-end-in-time
    workstream: technical-standards
    why: A copied key must be worth nothing, at every office from the same block on

  - id: the-planned-change-is-final
    outcome: {step: planned-change, is: final}
    within: 20 s
    workstream: governance

  - id: norland-works-on
    outcome: {step: filing-at-norland, is: final}
    within: 20 s
    workstream: use-cases
    why: A new key must not stop an office, not even one that was down when it began to count

  - id: meridia-works-on
    outcome: {step: filing-at-meridia, is: final}
    within: 10 s
    workstream: use-cases

  - id: the-mark-stands-everywhere
    at_end: {right: aurora-mark, owner: aurora, at_offices: all}
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  - outcome: filing-at-norland
  - outcome: planned-change
