ipchain: 1
title: Can a transformation add goods?
description: |
  In law: it covers only goods of the international registration.
  Source: Madrid Protocol Art. 9quinquies(ii)
calendar: 2026-01-13  # Tuesday
offices: [JP, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [JP]}
  - jump: 456 days  # Wednesday 2027-06-09
  - id: attack-nova
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack-nova, at_office: DE, upheld: yes}
  - jump: 22 days  # Thursday 2027-07-01
  - id: wider
    register: {right: nova-wide, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9, 25],
      transforms: nova}
  - register: {right: nova-jp, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
expect:
  - outcome: {step: wider, is: refused}
  - priority_date: {right: nova-jp, day: 2026-03-10}
