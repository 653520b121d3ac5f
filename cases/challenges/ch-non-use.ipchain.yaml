ipchain: 1
title: From when can a Swiss mark be attacked for non-use?
description: |
  In law: five years after the three months for oppositions have ended.
  Source: Swiss MSchG Art. 12(1), 35a(2)(a)
calendar: 2026-03-02  # Monday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1918 days  # Monday 2031-06-02
  - id: early
    challenge: {right: nova, at_office: CH, by: borealis, ground: non-use}
  - jump: 1 day  # Tuesday 2031-06-03
  - id: attack
    challenge: {right: nova, at_office: CH, by: umbra, ground: non-use}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - outcome: {step: attack, is: pending}
