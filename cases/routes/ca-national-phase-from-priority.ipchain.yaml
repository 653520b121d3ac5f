ipchain: 1
title: Do the 30 months run from the international filing or from its priority date?
description: |
  In law: from the priority date. They end on 11 September 2028, after a Sunday. Reinstatement is not modelled.
  Source: Patent Rules of Canada ss. 5, 154(1)
calendar: 2026-03-10  # Tuesday
offices: [CA, GB, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: DE, owner: lumen, words: Pump}
  - jump: 356 days  # Monday 2027-03-01
  - register: {right: drill-pct, kind: patent, at_office: GB, owner: lumen, words: Drill, priority_of: drill}
  - register: {right: pump-pct, kind: patent, at_office: GB, owner: lumen, words: Pump, priority_of: pump}
  - jump: 560 days  # Monday 2028-09-11
  - id: in-time
    extend: {right: drill-pct, at_office: GB, to: [CA], route: pct}
  - jump: 1 day  # Tuesday 2028-09-12
  - id: late
    extend: {right: pump-pct, at_office: GB, to: [CA], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - priority_date: {right: drill-pct, at_office: CA, day: 2026-03-10}
  - outcome: {step: late, is: refused, because: route-closed}
