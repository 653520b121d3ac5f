ipchain: 1
title: Can a utility model claim the priority of a patent after ten months?
description: |
  In law: it can, for twelve months.
  Source: Paris Convention Art. 4C(1), 4E(2)
calendar: 2026-01-13  # Tuesday
offices: [CN, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - jump: 293 days  # Monday 2026-11-02
  - register: {right: drill-cn, kind: utility-model, at_office: CN, owner: lumen, words: Drill, priority_of: drill}
expect:
  - priority_date: {right: drill-cn, day: 2026-01-13}
