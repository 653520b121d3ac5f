ipchain: 1
title: Does a patent lose its priority if it has another title than the first filing?
description: |
  In law: it does not. The invention must be the same, and the whole first filing shows what that is.
  Source: EPC Art. 87(1), 88(4)
calendar: 2026-01-13  # Tuesday
offices: [EP, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Bohrer}
  - jump: 293 days  # Monday 2026-11-02
  - register: {right: drill-ep, kind: patent, at_office: EP, owner: lumen, words: Drill, priority_of: drill}
expect:
  - priority_date: {right: drill-ep, day: 2026-01-13}
