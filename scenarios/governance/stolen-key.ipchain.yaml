# To change this scenario: ipchain scenarios copy stolen-key
ipchain: 1
title: Who owns a mark that a thief assigned with an office's key, and does the key, once revoked, work on a second mark?
description: >
  Four invented offices share a ledger. A thief copies the key with which Meridia signs
  its entries, and assigns Aurora's mark to an accomplice. Meridia notices after a
  minute, and uses its offline recovery key to revoke the stolen key and install a new
  one, while the ledger keeps running. From the next block on, every office refuses the
  thief's entries. The earlier one stays on the ledger, marked as contested, and a
  court can freeze the mark. Everything here is simulated and has no legal effect.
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
consensus: pbft                         # raft would do too: the thief is not an office and has no vote

# ---- what happens -----------------------------------------------------------
steps:
  - id: first-mark
    at: 10 s
    label: Aurora files the word mark AURORA at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: second-mark
    label: Aurora files its logo there too
    register: {right: aurora-logo, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

  - id: forged-sale
    at: 1 min
    signed_by: thief
    label: The thief assigns AURORA in the name of Meridia, with the stolen key
    assign: {right: aurora-mark, at_office: QM, from: aurora, to: fence}

  - id: late-forgery
    at: 2 min
    signed_by: thief
    label: The thief tries the same with the logo, after the key was revoked
    assign: {right: aurora-logo, at_office: QM, from: aurora, to: fence}

  - id: work-goes-on
    at: 2 min 10 s
    label: Aurora files a third mark at Meridia, which signs with its new key
    register: {right: aurora-label, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

  - id: court-order
    label: A court freezes the mark that the thief assigned
    freeze: {right: aurora-mark, at_office: QM, grounds: entered with a stolen key}

  - id: planned-change
    at: 3 min
    label: Norland rotates its key as planned; nothing was stolen there
    rotate-key: {at_office: QN}

  - id: filing-at-norland
    label: Aurora files a mark at Norland, which signs with its new key
    register: {right: aurora-north, kind: trade-mark, at_office: QN, owner: aurora, nice_classes: [30]}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: theft
    at: 30 s
    for: 1 min                          # then Meridia notices
    label: A thief has a copy of the key with which Meridia signs its entries
    key: {office: QM, event: stolen}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-first-forgery-stands
    outcome: {step: forged-sale, is: committed}
    workstream: governance
    why: Nobody can tell the thief's signature from the office's until the office reports the theft

  - id: the-thief-is-refused
    outcome: {step: late-forgery, is: refused, because: key-revoked}
    workstream: regulation
    why: From the block after the revocation, nothing signed with the stolen key is valid

  - id: the-logo-is-still-auroras
    at_end: {right: aurora-logo, owner: aurora, at_offices: all}
    workstream: regulation

  - id: no-entry-under-an-ended-key
    always: key-revocation
    workstream: technical-standards
    why: All offices must stop accepting the stolen key at the same block

  - id: the-office-works-on
    outcome: {step: work-goes-on, is: committed}
    within: 10 s
    workstream: use-cases
    why: A key rotation must halt neither an office nor the ledger

  - id: dealings-can-be-stopped
    outcome: {step: court-order, is: committed}
    workstream: regulation

  - id: keys-change-without-a-theft
    outcome: {step: filing-at-norland, is: committed}
    within: 10 s
    workstream: governance

# ---- what is asked ----------------------------------------------------------
ask:
  - owner: aurora-mark
    but_for: [theft]
  - outcome: late-forgery
