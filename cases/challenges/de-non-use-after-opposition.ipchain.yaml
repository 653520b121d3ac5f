ipchain: 1
title: From when do the five years for use run if a German mark was opposed?
description: |
  In law: from the final decision on the opposition.
  Source: MarkenG ss. 26(5), 49(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - id: opposition
    oppose: {right: nova, at_office: DE, by: borealis}
  - jump: 484 days  # Tuesday 2027-06-01
  - decide: {challenge: opposition, at_office: DE, upheld: no}
  - jump: 1823 days  # Friday 2032-05-28
  - id: early
    challenge: {right: nova, at_office: DE, by: borealis, ground: non-use}
  - jump: 7 days  # Friday 2032-06-04
  - id: attack
    challenge: {right: nova, at_office: DE, by: umbra, ground: non-use}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - outcome: {step: attack, is: pending}
