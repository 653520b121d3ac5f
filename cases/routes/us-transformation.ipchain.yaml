ipchain: 1
title: Does a US filing keep the international date after the basic mark has fallen?
description: |
  In law: if it is filed within three months of the cancellation, it is treated as filed on the day of the
  international registration.
  Source: 15 USC 1141j(c)
calendar: 2026-01-13  # Tuesday
offices: [US, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [US]}
  - jump: 456 days  # Wednesday 2027-06-09
  - id: attack-nova
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack-nova, at_office: DE, upheld: yes}
  - jump: 54 days  # Monday 2027-08-02
  - id: transformation
    register: {right: nova-us, kind: trade-mark, at_office: US, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
expect:
  - priority_date: {right: nova-us, day: 2026-03-10}
  - outcome: {step: transformation, is: committed}
