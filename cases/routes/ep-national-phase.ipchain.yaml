ipchain: 1
title: Until when can the European phase be entered?
description: |
  In law: for 31 months from the priority date. They end on Sunday, 4 March 2029, and run on to the Monday.
  Source: EPC Rules 134(1), 159(1)
calendar: 2026-08-04  # Tuesday
offices: [EP, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 944 days  # Monday 2029-03-05
  - id: in-time
    extend: {right: drill, at_office: GB, to: [EP], route: pct}
  - jump: 1 day  # Tuesday 2029-03-06
  - id: late
    extend: {right: pump, at_office: GB, to: [EP], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused, because: route-closed}
