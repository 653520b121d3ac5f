ipchain: 1
title: Until when can the national phase be entered in Japan?
description: |
  In law: for 30 months from the priority date. They end on Tuesday, 5 September 2028.
  Source: Patent Act of Japan Art. 184-4(1); PCT Art. 24(1)(iii)
calendar: 2026-03-05  # Thursday
offices: [JP, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - jump: 915 days  # Tuesday 2028-09-05
  - id: in-time
    extend: {right: drill, at_office: GB, to: [JP], route: pct}
  - jump: 1 day  # Wednesday 2028-09-06
  - id: late
    extend: {right: pump, at_office: GB, to: [JP], route: pct}
expect:
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused, because: route-closed}
