ipchain: 1
title: Does a transformed designation rank before a mark that was filed while it stood?
description: |
  In law: it counts as filed on the international date, so the mark of Borealis is the later one.
  Source: 15 USC 1141j(c)
calendar: 2026-01-13  # Tuesday
offices: [US, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [US]}
  - jump: 456 days  # Wednesday 2027-06-09
  - id: attack-nova
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack-nova, at_office: DE, upheld: yes}
  - jump: 6 days  # Tuesday 2027-06-15
  - register: {right: rival, kind: trade-mark, at_office: US, owner: borealis, words: NOVA, nice_classes: [9]}
  - jump: 48 days  # Monday 2027-08-02
  - id: transformation
    register: {right: nova-us, kind: trade-mark, at_office: US, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
expect:
  - priority_date: {right: nova-us, day: 2026-03-10}
  - outcome: {step: transformation, is: committed}
