ipchain: 1
title: Until when can the national phase be entered in Switzerland?
description: |
  In law: for 30 months from the priority date. They end on Saturday, 2 September 2028, and run on to the Monday.
  Source: Swiss PatV Art. 124(1); PCT Rule 80.5
calendar: 2026-03-02  # Monday
offices: [CH, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 917 days  # Monday 2028-09-04
  - id: in-time
    extend: {right: drill, at_office: GB, to: [CH], route: pct}
  - jump: 1 day  # Tuesday 2028-09-05
  - id: late
    extend: {right: pump, at_office: GB, to: [CH], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused, because: route-closed}
