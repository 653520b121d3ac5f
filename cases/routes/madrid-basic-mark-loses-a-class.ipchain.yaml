ipchain: 1
title: What does a designation lose if the basic mark loses one class?
description: |
  In law: that class, and no other.
  Source: Madrid Protocol Art. 6(3), (4); 15 USC 1141j(a)
calendar: 2026-03-10  # Tuesday
offices: [US, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: DE, to: [US]}
  - jump: 731 days  # Friday 2028-03-10
  - surrender: {right: nova, at_office: DE, part_of: [9]}
expect:
  - at_end: {right: nova, status: registered, classes: [25], at_offices: [US]}
