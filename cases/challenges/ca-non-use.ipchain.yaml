ipchain: 1
title: From when can a Canadian mark be attacked for non-use?
description: |
  In law: after three years from the registration.
  Source: Trademarks Act of Canada s. 45(1)
calendar: 2026-03-04  # Wednesday
offices: [CA]
parties:
  lumen: {name: Lumen, home: CA}
  borealis: {name: Borealis, home: CA}
  umbra: {name: Umbra, home: CA}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CA, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1154 days  # Tuesday 2029-05-01
  - id: early
    challenge: {right: nova, at_office: CA, by: borealis, ground: non-use}
  - jump: 6 days  # Monday 2029-05-07
  - id: attack
    challenge: {right: nova, at_office: CA, by: umbra, ground: non-use}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - outcome: {step: attack, is: pending}
