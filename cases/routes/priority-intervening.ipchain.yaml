ipchain: 1
title: Does priority hold against a filing in between?
description: |
  In law: a filing by another during the period cannot defeat the later filing.
  Source: Paris Convention Art. 4B
calendar: 2026-01-13  # Tuesday
offices: [CN, AU]
parties:
  lumen: {name: Lumen, home: AU}
  borealis: {name: Borealis, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 48 days  # Monday 2026-03-02
  - register: {right: rival, kind: trade-mark, at_office: CN, owner: borealis, words: NOVA, nice_classes: [9]}
  - jump: 63 days  # Monday 2026-05-04
  - id: claim
    register: {right: nova-cn, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - priority_date: {right: nova-cn, day: 2026-01-13}
  - outcome: {step: claim, is: committed}
