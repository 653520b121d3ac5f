ipchain: 1
title: When does a German plant variety end that was granted in March 2028?
description: |
  In law: with 31 December 2053, the twenty-fifth calendar year after the grant.
  Source: SortSchG s. 13
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: barley, kind: variety, at_office: DE, owner: ada}
  - jump: 778 days  # Wednesday 2028-03-01
  - grant: {right: barley, at_office: DE}
  - jump: 9000 days  # Monday 2052-10-21
  - jump: 436 days  # Wednesday 2053-12-31
  - id: last-day
    license: {right: barley, at_office: DE, from: ada, to: lumen, territory: [DE]}
  - jump: 1 day  # Thursday 2054-01-01
  - id: too-late
    license: {right: barley, at_office: DE, from: ada, to: umbra, territory: [DE]}
expect:
  - outcome: {step: too-late, is: refused, because: life-cycle}
  - outcome: {step: last-day, is: committed}
