# To change this scenario: ipchain scenarios copy cross-office-transfer
ipchain: 1
title: Does the assignment of a portfolio go through if one of five offices refuses to record it?
description: >
  Lumen assigns its mark in five registers in one transaction: at EUIPO, CNIPA, Rospatent,
  USPTO and JPO. Each office decides separately. After EUIPO has recorded the assignment,
  a court freezes the Russian mark; Rospatent then refuses, and only four of the five
  marks pass. A second, smaller transaction succeeds as a whole, and a third is refused as
  a whole. Depending on the country, the assignment binds third parties from recordal,
  from the contract, or not at all. Everything here is simulated and has no legal effect.
tags: [trade-mark, transfer, portfolio, atomicity, legal-effect]
seed: 8
calendar: 2026-02-02
duration: 6 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, CN, RU, US, JP]

parties:
  lumen:    {name: Lumen Lamps (invented),      home: EM}
  daintree: {name: Daintree Stores (invented),  home: US}
  umbra:    {name: Umbra Holdings (invented),   home: CN}
  creditor: {name: Vesta Credit (invented),     home: RU}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 2 crashed offices out of 5; pbft: 1 crashed or Byzantine
  block_interval: 1 s
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-em
    at: 5 s
    label: Lumen files its mark at EUIPO
    register: {right: lumen-em, kind: trade-mark, at_office: EM, owner: lumen, words: LUMEN, nice_classes: [11]}
  - id: file-cn
    label: Lumen files its mark at CNIPA
    register: {right: lumen-cn, kind: trade-mark, at_office: CN, owner: lumen, words: LUMEN, nice_classes: [11]}
  - id: file-ru
    label: Lumen files its mark at Rospatent
    register: {right: lumen-ru, kind: trade-mark, at_office: RU, owner: lumen, words: LUMEN, nice_classes: [11]}
  - id: file-us
    label: Lumen files its mark at USPTO
    register: {right: lumen-us, kind: trade-mark, at_office: US, owner: lumen, words: LUMEN, nice_classes: [11]}
  - id: file-jp
    label: Lumen files its mark at JPO
    register: {right: lumen-jp, kind: trade-mark, at_office: JP, owner: lumen, words: LUMEN, nice_classes: [11]}
  - id: file-second-em
    label: Lumen files a second mark at EUIPO
    register: {right: candela-em, kind: trade-mark, at_office: EM, owner: lumen, words: CANDELA, nice_classes: [11]}
  - id: file-second-jp
    label: Lumen files the second mark at JPO
    register: {right: candela-jp, kind: trade-mark, at_office: JP, owner: lumen, words: CANDELA, nice_classes: [11]}

  - id: six-months-later
    label: Six months pass; all marks are registered
    jump: 6 months                 # 2 August 2026

  # ---- one transaction, five offices
  - id: the-day-of-the-deal
    label: On 3 August 2026 Lumen and Daintree sign one contract for the mark in all five registers
    jump: 1 day
  - id: sale-at-em
    label: EUIPO records the assignment to Daintree on the same day
    assign: {right: lumen-em, at_office: EM, from: lumen, to: daintree, signed: 2026-08-03, deal: portfolio}

  - id: four-weeks-later
    label: Four weeks pass until the other offices receive the documents
    jump: 28 days                  # 31 August 2026
  - id: seizure
    label: A Russian court freezes the Russian mark for a creditor
    freeze: {right: lumen-ru, at_office: RU, by: creditor, grounds: order of a court}

  - id: sale-at-ru
    label: Rospatent refuses to record the assignment, because the mark is frozen
    assign: {right: lumen-ru, at_office: RU, from: lumen, to: daintree, signed: 2026-08-03, deal: portfolio}
  - id: sale-at-cn
    label: CNIPA records the assignment
    assign: {right: lumen-cn, at_office: CN, from: lumen, to: daintree, signed: 2026-08-03, deal: portfolio}
  - id: sale-at-us
    label: USPTO records the assignment, within three months
    assign: {right: lumen-us, at_office: US, from: lumen, to: daintree, signed: 2026-08-03, deal: portfolio}

  - id: three-months-later
    label: Ten more weeks pass before recordal is requested at JPO
    jump: 70 days                  # 9 November 2026
  - id: sale-at-jp
    label: JPO records the assignment last
    assign: {right: lumen-jp, at_office: JP, from: lumen, to: daintree, signed: 2026-08-03, deal: portfolio}

  # ---- a transaction that succeeds as a whole
  - id: small-sale-em
    label: The second mark is assigned as well, at EUIPO
    assign: {right: candela-em, at_office: EM, from: lumen, to: daintree, deal: small-sale}
  - id: small-sale-jp
    label: The second mark is assigned at JPO, the same day
    assign: {right: candela-jp, at_office: JP, from: lumen, to: daintree, deal: small-sale}

  # ---- a transaction that fails as a whole
  - id: second-sale-em
    label: Lumen tries to assign the second mark again, to Umbra, at EUIPO
    assign: {right: candela-em, at_office: EM, from: lumen, to: umbra, deal: second-sale}
  - id: second-sale-jp
    label: Lumen tries the same at JPO
    assign: {right: candela-jp, at_office: JP, from: lumen, to: umbra, deal: second-sale}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: em-records-first
    outcome: {step: sale-at-em, is: committed}
    workstream: use-cases

  - id: ru-refuses
    outcome: {step: sale-at-ru, is: refused, because: frozen}
    workstream: regulation
    why: A freezing order bars dealings only at the office that it binds

  - id: the-portfolio-is-half-sold
    deal: {name: portfolio, is: half-done}
    workstream: governance
    why: Each office decides separately; a shared ledger does not change that

  - id: the-small-sale-is-whole
    deal: {name: small-sale, is: completed}
    workstream: use-cases

  - id: the-second-sale-fails-whole
    deal: {name: second-sale, is: failed}
    workstream: regulation
    why: An assignor has nothing left to assign, at any office

  - id: effect-at-em
    legal_effect: {of: sale-at-em, in: [EM], gap_days: {EM: 0}}
    workstream: regulation

  - id: effect-at-cn
    legal_effect: {of: sale-at-cn, in: [CN], gap_days: {CN: 28}}
    workstream: regulation
    why: In China title passes only on recordal

  - id: no-effect-at-ru
    legal_effect: {of: sale-at-ru, not_in: [RU], coverage: 0 %}
    workstream: regulation
    why: In Russia an assignment takes effect only on state registration

  - id: effect-at-us
    legal_effect: {of: sale-at-us, in: [US], gap_days: {US: 0}}
    workstream: regulation
    why: If recorded within three months, the assignment binds third parties from the date of the contract

  - id: effect-at-jp
    legal_effect: {of: sale-at-jp, in: [JP], gap_days: {JP: 98}}
    workstream: regulation
    why: In Japan the assignment has no effect before recordal, even between the parties

  - id: the-russian-mark-is-still-his
    at_end: {right: lumen-ru, owner: lumen, at_offices: all}
    workstream: use-cases

  - id: the-others-are-sold
    at_end: {right: lumen-jp, owner: daintree, at_offices: all}
    workstream: use-cases

  - id: one-owner
    always: one-owner
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  outcome: {deal: portfolio}
  but_for: [seizure, central=EM]
