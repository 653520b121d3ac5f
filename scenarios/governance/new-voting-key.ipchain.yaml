# To change this scenario: ipchain scenarios copy new-voting-key
ipchain: 1
title: Is a filing still committed after an office rotates its consensus key, and does the ledger accept the new key?
description: >
  Every office has a consensus key, which signs its votes on blocks, besides the
  key for its entries. Norland rotates its key as planned. Meridia learns that
  its key has been copied: it uses its offline recovery key to revoke that key
  and install a new one. Both changes are ledger entries, so all offices stop
  accepting the old key at the same block. Earlier blocks keep their proofs, and
  the ledger never halts. Everything here is simulated and has no legal effect.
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
consensus: tendermint                   # a new key is valid two blocks after the change; 'hub' has no such change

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
    label: Meridia rotates its recovery key, authorised by the old one
    rotate-key: {at_office: QM, role: recovery}

  - id: planned-change
    at: 30 s
    label: Norland rotates its consensus key, authorised by the old one
    rotate-key: {at_office: QN, role: consensus}

  - id: filing-at-norland
    label: Aurora files a mark at Norland, which votes with its new key
    register: {right: aurora-north, kind: trade-mark, at_office: QN, owner: aurora, nice_classes: [30]}

  - id: filing-at-meridia
    at: 2 min
    label: Aurora files a mark at Meridia, which has a new key as well
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: copied
    at: 1 min
    for: 30 s                           # then Meridia notices
    label: A thief has a copy of Meridia's consensus key
    key: {office: QM, event: stolen, role: consensus}

  - id: restart
    at: 31 s
    for: 5 s
    label: Norland crashes between the rotation and its first vote with the new key
    crash: QN

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-new-recovery-key-counts
    outcome: {step: new-safe, is: committed}
    within: 20 s
    workstream: governance
    why: Only the recovery key can revoke the stolen key a minute later

  - id: no-vote-under-an-ended-key
    always: key-revocation
    workstream: technical-standards
    why: A stolen key must become invalid at the same block at every office

  - id: the-planned-change-is-final
    outcome: {step: planned-change, is: committed}
    within: 20 s
    workstream: governance

  - id: norland-works-on
    outcome: {step: filing-at-norland, is: committed}
    within: 20 s
    workstream: use-cases
    why: A key rotation must not halt an office, even one that was down when it took effect

  - id: meridia-works-on
    outcome: {step: filing-at-meridia, is: committed}
    within: 10 s
    workstream: use-cases

  - id: the-mark-stands-everywhere
    at_end: {right: aurora-mark, owner: aurora, at_offices: all}
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  - outcome: filing-at-norland
  - outcome: planned-change
