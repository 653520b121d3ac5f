ipchain: 1
title: From when can a Norwegian mark be attacked for non-use, and from when is it lost?
description: |
  In law: after five years from the registration. It is lost from the day of the request.
  Source: Varemerkeloven ss. 37, 44
calendar: 2026-03-03  # Tuesday
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
  borealis: {name: Borealis, home: NO}
  umbra: {name: Umbra, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1826 days  # Monday 2031-03-03
  - id: early
    challenge: {right: nova, at_office: NO, by: borealis, ground: non-use}
  - jump: 1 day  # Tuesday 2031-03-04
  - id: attack
    challenge: {right: nova, at_office: NO, by: umbra, ground: non-use}
  - jump: 184 days  # Thursday 2031-09-04
  - decide: {challenge: attack, at_office: NO, upheld: yes}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - at_end: {right: nova, status: cancelled, lost_from: 2031-03-04}
