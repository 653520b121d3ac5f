ipchain: 1
title: From when can an Indian mark be attacked for non-use?
description: |
  In law: five years from the entry in the register must have passed three months before the request.
  Source: Trade Marks Act 1999 of India s. 47(1)(b)
calendar: 2026-03-03  # Tuesday
offices: [IN]
parties:
  lumen: {name: Lumen, home: IN}
  borealis: {name: Borealis, home: IN}
  umbra: {name: Umbra, home: IN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2037 days  # Tuesday 2031-09-30
  - id: early
    challenge: {right: nova, at_office: IN, by: borealis, ground: non-use}
  - jump: 6 days  # Monday 2031-10-06
  - id: attack
    challenge: {right: nova, at_office: IN, by: umbra, ground: non-use}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - outcome: {step: attack, is: pending}
