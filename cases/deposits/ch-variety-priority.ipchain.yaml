ipchain: 1
title: How long can a Swiss application for a plant variety claim a German one?
description: |
  In law: for twelve months.
  Source: Sortenschutzgesetz (Switzerland) Art. 11(1)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  ada: {name: Ada, home: CH}
steps:
  - register: {right: first, kind: variety, at_office: DE, owner: ada}
  - jump: 365 days  # Wednesday 2027-01-13
  - register: {right: in-time, kind: variety, at_office: CH, owner: ada, priority_of: first}
  - jump: 1 day  # Thursday 2027-01-14
  - register: {right: late, kind: variety, at_office: CH, owner: ada, priority_of: first}
expect:
  - priority_date: {right: in-time, day: 2026-01-13}
  - priority_date: {right: late, day: 2027-01-14}
