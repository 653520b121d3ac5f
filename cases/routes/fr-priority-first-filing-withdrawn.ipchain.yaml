ipchain: 1
title: Does priority survive the withdrawal of the first filing?
description: |
  In law: it does, whatever becomes of the first application.
  Source: Paris Convention Art. 4A(3)
calendar: 2026-01-13  # Tuesday
offices: [FR, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - id: withdrawal
    surrender: {right: nova, at_office: GB}
  - jump: 91 days  # Monday 2026-05-04
  - register: {right: nova-fr, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - priority_date: {right: nova-fr, day: 2026-01-13}
  - outcome: {step: withdrawal, is: committed}
