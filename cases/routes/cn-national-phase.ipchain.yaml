ipchain: 1
title: Until when can the national phase be entered in China?
description: |
  In law: for 32 months from the priority date, the last two for a surcharge. They end on Thursday, 2 November 2028.
  Source: Patent Regulations of China (2023) Art. 120
calendar: 2026-03-02  # Monday
offices: [CN, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 976 days  # Thursday 2028-11-02
  - id: in-time
    extend: {right: drill, at_office: GB, to: [CN], route: pct}
  - jump: 1 day  # Friday 2028-11-03
  - id: late
    extend: {right: pump, at_office: GB, to: [CN], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused, because: route-closed}
