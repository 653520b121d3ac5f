ipchain: 1
title: Who owns a mark that a thief assigned, once the owner's challenge is upheld?
description: >
  As in 'stolen-key', a thief assigns Aurora's mark with Meridia's key, and Meridia revokes
  the key. That does not undo the assignment. Aurora then challenges the title, and Meridia
  upholds the challenge: every office shows Aurora as the owner again. The offices and
  their law are invented. Everything here is simulated and has no legal effect.
tags: [governance, keys, court]
duration: 5 min

offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}

parties:
  aurora: {name: Aurora Foods (invented),  home: QM}
  fence:  {name: Nightly Trade (invented), home: QR}

consensus: pbft

steps:
  - id: first-mark
    at: 10 s
    label: Aurora files the word mark AURORA at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: forged-sale
    at: 1 min
    signed_by: thief
    label: The thief assigns AURORA in the name of Meridia, with the stolen key
    assign: {right: aurora-mark, at_office: QM, from: aurora, to: fence}

  - id: claim
    at: 2 min 30 s
    label: Aurora challenges the title to its mark
    challenge: {right: aurora-mark, at_office: QM, by: aurora, ground: title}

  - id: decision
    at: 3 min
    label: Meridia upholds the challenge
    decide: {challenge: claim, at_office: QM, upheld: yes}

faults:
  - id: theft
    at: 30 s
    for: 1 min
    label: A thief has a copy of the key with which Meridia signs its entries
    key: {office: QM, event: stolen}

expect:
  - id: the-forgery-is-entered
    outcome: {step: forged-sale, is: committed}
    workstream: governance
    why: Nobody can tell the thief's signature from the office's until the office reports the theft
  - {id: the-decision-is-entered, outcome: {step: decision, is: committed}, workstream: regulation}
  - id: the-owner-is-back
    at_end: {right: aurora-mark, owner: aurora, at_offices: all}
    workstream: regulation
    why: A new entry corrects the register; the forged one stays on the ledger
  - {id: one-owner, always: one-owner, workstream: regulation}
  - {id: no-entry-under-an-ended-key, always: key-revocation, workstream: technical-standards}

ask:
  owner: aurora-mark
  but_for: [decision]
