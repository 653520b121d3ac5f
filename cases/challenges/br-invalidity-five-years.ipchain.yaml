ipchain: 1
title: Until when can a Brazilian mark be declared invalid?
description: |
  In law: the action is barred five years after the grant, here in March 2031.
  Source: Lei 9.279/1996 of Brazil Art. 174
calendar: 2026-01-13  # Tuesday
offices: [BR]
parties:
  lumen: {name: Lumen, home: BR}
  borealis: {name: Borealis, home: BR}
  umbra: {name: Umbra, home: BR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: BR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1879 days  # Friday 2031-03-07
  - id: in-time
    challenge: {right: nova, at_office: BR, by: borealis, ground: invalidity}
  - jump: 18 days  # Tuesday 2031-03-25
  - id: late
    challenge: {right: nova, at_office: BR, by: umbra, ground: invalidity}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: challenge-too-late}
