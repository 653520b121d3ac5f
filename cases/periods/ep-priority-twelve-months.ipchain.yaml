ipchain: 1
title: What does a European application lose that is filed a day after the twelve months?
description: |
  In law: only its priority. On the last day the claim is good.
  Source: EPC Art. 87(1), 90(5)
calendar: 2026-02-10  # Tuesday
offices: [EP, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 365 days  # Wednesday 2027-02-10
  - register: {right: drill-ep, kind: patent, at_office: EP, owner: lumen, words: Drill, priority_of: drill}
  - jump: 1 day  # Thursday 2027-02-11
  - register: {right: pump-ep, kind: patent, at_office: EP, owner: lumen, words: Pump, priority_of: pump}
expect:
  - priority_date: {right: pump-ep, day: 2027-02-11}
  - priority_date: {right: drill-ep, day: 2026-02-10}
