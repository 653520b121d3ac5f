ipchain: 1
title: Does priority survive the refusal of the first filing?
description: |
  In law: it does, whatever becomes of the first application.
  Source: Paris Convention Art. 4A(3)
calendar: 2026-01-13  # Tuesday
offices: [CH, GB]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - id: refusal
    refuse: {right: nova, at_office: GB}
  - jump: 91 days  # Monday 2026-05-04
  - register: {right: nova-ch, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - priority_date: {right: nova-ch, day: 2026-01-13}
  - outcome: {step: refusal, is: committed}
