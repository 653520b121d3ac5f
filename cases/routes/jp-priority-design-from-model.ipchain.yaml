ipchain: 1
title: How long can a design claim the priority of a utility model?
description: |
  In law: for the six months of a design, not for twelve.
  Source: Paris Convention Art. 4C(1), 4E(1)
calendar: 2026-01-13  # Tuesday
offices: [JP, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: lamp, kind: utility-model, at_office: DE, owner: lumen, words: Lamp}
  - register: {right: chair, kind: utility-model, at_office: DE, owner: lumen, words: Chair}
  - jump: 181 days  # Monday 2026-07-13
  - register: {right: lamp-jp, kind: design, at_office: JP, owner: lumen, words: Lamp, priority_of: lamp}
  - jump: 1 day  # Tuesday 2026-07-14
  - register: {right: chair-jp, kind: design, at_office: JP, owner: lumen, words: Chair, priority_of: chair}
expect:
  - priority_date: {right: lamp-jp, day: 2026-01-13}
  - priority_date: {right: chair-jp, day: 2026-07-14}
