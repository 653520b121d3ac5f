ipchain: 1
title: Until when can the national phase be entered in Norway?
description: |
  In law: for 31 months from the priority date. They end on Wednesday, 4 October 2028.
  Source: Patentloven s. 31
calendar: 2026-03-04  # Wednesday
offices: [NO, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 945 days  # Wednesday 2028-10-04
  - id: in-time
    extend: {right: drill, at_office: GB, to: [NO], route: pct}
  - jump: 1 day  # Thursday 2028-10-05
  - id: late
    extend: {right: pump, at_office: GB, to: [NO], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused, because: route-closed}
