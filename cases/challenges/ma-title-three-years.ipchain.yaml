ipchain: 1
title: Until when can a Moroccan mark be claimed from an owner in good faith?
description: |
  In law: for three years from the registration, here until March 2029.
  Source: Loi 17-97 of Morocco Art. 142
calendar: 2026-01-13  # Tuesday
offices: [MA]
parties:
  lumen: {name: Lumen, home: MA}
  borealis: {name: Borealis, home: MA}
  umbra: {name: Umbra, home: MA}
steps:
  - register: {right: nova, kind: trade-mark, at_office: MA, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1149 days  # Wednesday 2029-03-07
  - id: in-time
    challenge: {right: nova, at_office: MA, by: borealis, ground: title}
  - jump: 15 days  # Thursday 2029-03-22
  - id: late
    challenge: {right: nova, at_office: MA, by: umbra, ground: title}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: challenge-too-late}
