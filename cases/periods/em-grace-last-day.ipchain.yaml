ipchain: 1
title: Until when can an EU mark be renewed after it has expired?
description: |
  In law: the term ends on 7 April 2036, and six months of grace on Tuesday, 7 October 2036.
  Source: EUTMR Art. 53(3)
calendar: 2026-04-07  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: EM, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 3836 days  # Tuesday 2036-10-07
  - id: in-time
    renew: {right: nova, at_office: EM}
  - jump: 1 day  # Wednesday 2036-10-08
  - id: late
    renew: {right: orbit, at_office: EM}
expect:
  - outcome: {step: in-time, is: committed}
  - outcome: {step: late, is: refused}
  - at_end: {right: nova, status: registered}
  - at_end: {right: orbit, status: expired}
