# To change this scenario: ipchain scenarios copy broken-algorithm
ipchain: 1
title: After broken signing keys are replaced, does Norland accept an old certificate, and does Rivana accept a new one?
description: >
  The keys with which four invented offices sign their entries are all stolen at once,
  and then replaced. An earlier certificate no longer verifies, a new one does, and a
  deposit still proves its date. The recovery keys and consensus keys stay safe here,
  which they would not if the algorithm were really broken: the offices must change
  their keys before that happens. Everything here is simulated and has no legal effect.
tags: [governance, keys]
duration: 2 min

# ---- who takes part ---------------------------------------------------------
offices:                                # QM to QY are free for invented offices
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}

parties:
  aurora: {name: Aurora Foods (invented), home: QM}

# ---- how the offices agree --------------------------------------------------
consensus: pbft

# ---- what happens -----------------------------------------------------------
steps:
  - id: filing
    at: 5 s
    label: Aurora files the word mark AURORA at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, words: AURORA, nice_classes: [30]}

  - id: recipe
    label: Aurora deposits a book of recipes
    deposit: {at_office: QM, by: aurora, kind: work, text: A book of recipes.}

  - id: old-certificate
    label: Meridia certifies the mark
    certify: {right: aurora-mark, at_office: QM}

  - id: check-old
    at: 70 s
    label: Norland verifies the certificate from before the keys were broken
    verify: {certificate_of: old-certificate, at_office: QN}

  - id: new-certificate
    label: Meridia certifies the mark again, with its new key
    certify: {right: aurora-mark, at_office: QM}

  - id: check-new
    label: Rivana verifies the new certificate
    verify: {certificate_of: new-certificate, at_office: QR}

  - id: check-recipe
    label: Aurora proves the date of its deposit at Pacifica
    prove: {contents_of: recipe, at_office: QP}

# ---- what goes wrong --------------------------------------------------------
faults:
  - {id: meridia, at: 20 s, for: 20 s, label: The key of Meridia is broken, key: {office: QM, event: stolen}}
  - {id: norland, at: 20 s, for: 20 s, label: The key of Norland is broken, key: {office: QN, event: stolen}}
  - {id: pacifica, at: 20 s, for: 20 s, label: The key of Pacifica is broken, key: {office: QP, event: stolen}}
  - {id: rivana, at: 20 s, for: 20 s, label: The key of Rivana is broken, key: {office: QR, event: stolen}}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-old-certificate-fails
    outcome: {step: check-old, is: invalid}
    workstream: regulation
    why: Whoever has the old keys can forge such a certificate, with any date

  - id: a-new-certificate-verifies
    outcome: {step: check-new, is: valid}
    workstream: technical-standards

  - id: the-deposit-keeps-its-date
    outcome: {step: check-recipe, is: valid}
    workstream: use-cases
    why: Its date rests on the position of its hash on the ledger

  - id: the-mark-keeps-its-owner
    at_end: {right: aurora-mark, owner: aurora}
    workstream: regulation

  - id: nothing-is-lost
    always: durability
    workstream: technical-standards

# ---- what is asked ----------------------------------------------------------
ask:
  - outcome: check-old
  - outcome: check-new
