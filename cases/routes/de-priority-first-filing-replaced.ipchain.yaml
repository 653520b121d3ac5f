ipchain: 1
title: Can a second filing in the same country start the priority period anew?
description: |
  In law: it can, if the first was withdrawn unpublished before it and has served no claim.
  Source: Paris Convention Art. 4C(4)
calendar: 2026-01-13  # Tuesday
offices: [JP, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - jump: 20 days  # Monday 2026-02-02
  - surrender: {right: drill, at_office: DE}
  - jump: 119 days  # Monday 2026-06-01
  - register: {right: drill-2, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - jump: 336 days  # Monday 2027-05-03
  - register: {right: drill-jp, kind: patent, at_office: JP, owner: lumen, words: Drill, priority_of: drill-2}
expect:
  - priority_date: {right: drill-jp, day: 2026-06-01}
