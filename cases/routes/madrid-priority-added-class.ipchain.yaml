ipchain: 1
title: Does the priority of a designation cover a class that the first filing lacked?
description: |
  In law: it does not. Class 25 ranks from the basic application, and so after the mark of Borealis.
  Source: Madrid Regulations Rule 9(4)(a)(iv); Paris Convention Art. 4C(2)
calendar: 2026-01-13  # Tuesday
offices: [CN, DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: first, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - register: {right: rival, kind: trade-mark, at_office: CN, owner: borealis, words: NOVA, nice_classes: [9, 25]}
  - jump: 28 days  # Monday 2026-03-02
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25],
      priority_of: first}
  - jump: 63 days  # Monday 2026-05-04
  - extend: {right: nova, at_office: DE, to: [CN], claims_priority: yes}
expect:
  - at_end: {right: nova, at_offices: [CN], classes: [9]}
  - priority_date: {right: nova, at_office: CN, day: 2026-01-13}
