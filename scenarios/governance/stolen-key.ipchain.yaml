# To change this scenario: ipchain scenarios copy stolen-key
ipchain: 1
title: Who owns a mark that a thief sold with an office's key, and does the key work once it is revoked?
description: >
  Four invented offices share a register. A thief copies the key with which Meridia signs its entries,
  and sells Aurora's mark to a friend. Meridia notices after a minute: its recovery key, which lies in a safe,
  revokes the stolen key and brings a new one, while the register goes on.
  From the next block on the thief is refused everywhere. What it entered before stays on the ledger,
  is marked as contested, and a court can stop all dealings with the mark.
  Everything here is simulated and has no legal effect.
tags: [governance, keys]
duration: 5 min

# ---- who takes part ---------------------------------------------------------
offices:                                # QM to QY are free for invented offices
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}

parties:
  aurora: {name: Aurora Foods (invented),   home: QM}
  fence:  {name: Nightly Trade (invented),  home: QR}

# ---- how the offices agree --------------------------------------------------
consensus: pbft                         # raft does as well: the thief is no office and has no vote

# ---- what happens -----------------------------------------------------------
steps:
  - id: first-mark
    at: 10 s
    say: Aurora registers the word mark AURORA at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: second-mark
    say: Aurora registers its logo there too
    register: {right: aurora-logo, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

  - id: forged-sale
    at: 1 min
    signed_by: thief
    say: The thief sells AURORA in the name of Meridia, with the stolen key
    assign: {right: aurora-mark, at_office: QM, from: aurora, to: fence}

  - id: late-forgery
    at: 2 min
    signed_by: thief
    say: The thief tries the same with the logo, after the key was revoked
    assign: {right: aurora-logo, at_office: QM, from: aurora, to: fence}

  - id: work-goes-on
    at: 2 min 10 s
    say: Aurora registers a third mark at Meridia, which signs with its new key
    register: {right: aurora-label, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

  - id: court-order
    say: A court stops all dealings with the mark that was sold by the thief
    freeze: {right: aurora-mark, at_office: QM, grounds: entered with a stolen key}

  - id: planned-change
    at: 3 min
    say: Norland changes its key as planned; nothing was stolen there
    rotate-key: {at_office: QN}

  - id: filing-at-norland
    say: Aurora registers a mark at Norland, which signs with its new key
    register: {right: aurora-north, kind: trade-mark, at_office: QN, owner: aurora, nice_classes: [30]}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: theft
    at: 30 s
    for: 1 min                          # then Meridia notices
    say: A thief has a copy of the key with which Meridia signs its entries
    key: {office: QM, event: stolen}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-first-forgery-stands
    outcome: {step: forged-sale, is: final}
    workstream: governance
    why: Nobody can tell a stolen key from the office's own hand until the office says so

  - id: the-thief-is-refused
    outcome: {step: late-forgery, is: refused, because: key-revoked}
    workstream: regulation
    why: From the block after the revocation on, nothing counts that the stolen key signs

  - id: the-logo-is-still-auroras
    at_end: {right: aurora-logo, owner: aurora, at_offices: all}
    workstream: regulation

  - id: no-entry-under-an-ended-key
    always: keys-end-in-time
    workstream: technical-standards
    why: All offices must stop believing the stolen key with the same block

  - id: the-office-works-on
    outcome: {step: work-goes-on, is: final}
    within: 10 s
    workstream: use-cases
    why: A new key must not stop an office, nor the register

  - id: dealings-can-be-stopped
    outcome: {step: court-order, is: final}
    workstream: regulation

  - id: keys-change-without-a-theft
    outcome: {step: filing-at-norland, is: final}
    within: 10 s
    workstream: governance

# ---- what is asked ----------------------------------------------------------
ask:
  - owner: aurora-mark
    but_for: [theft]
  - outcome: late-forgery
