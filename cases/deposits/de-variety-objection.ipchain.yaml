ipchain: 1
title: Until when can anybody object that a German plant variety is not new?
description: |
  In law: until the grant, however long that takes.
  Source: SortSchG s. 25(3) no. 1
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: barley, kind: variety, at_office: DE, owner: ada}
  - register: {right: oats, kind: variety, at_office: DE, owner: ada}
  - jump: 778 days  # Wednesday 2028-03-01
  - grant: {right: oats, at_office: DE}
  - id: in-time
    oppose: {right: barley, at_office: DE, by: umbra}
  - id: too-late
    oppose: {right: oats, at_office: DE, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: too-late, is: refused}
