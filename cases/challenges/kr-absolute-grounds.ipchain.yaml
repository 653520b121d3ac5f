ipchain: 1
title: Can a descriptive Korean mark be declared invalid after seven years?
description: |
  In law: yes. The limit of five years bars earlier rights, not absolute grounds.
  Source: Trademark Act of Korea Art. 33, 122(1)
calendar: 2026-01-13  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  umbra: {name: Umbra, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2557 days  # Thursday 2033-01-13
  - id: earlier-right
    challenge: {right: nova, at_office: KR, by: umbra, ground: invalidity}
  - id: descriptive
    challenge: {right: nova, at_office: KR, by: umbra, ground: invalidity, absolute: yes}
expect:
  - outcome: {step: descriptive, is: pending}
  - outcome: {step: earlier-right, is: refused, because: challenge-too-late}
