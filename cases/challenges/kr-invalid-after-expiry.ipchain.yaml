ipchain: 1
title: Can a Korean mark be declared invalid after it was given up?
description: |
  In law: the trial can be requested even after the right has ended.
  Source: Trademark Act of Korea Art. 117(2)
calendar: 2026-01-13  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  umbra: {name: Umbra, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 412 days  # Monday 2027-03-01
  - surrender: {right: nova, at_office: KR}
  - jump: 92 days  # Tuesday 2027-06-01
  - id: attack
    challenge: {right: nova, at_office: KR, by: umbra, ground: invalidity}
expect:
  - outcome: {step: attack, is: pending}
