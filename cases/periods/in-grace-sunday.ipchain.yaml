ipchain: 1
title: Until when can an Indian mark be renewed if the grace period ends on a Sunday?
description: |
  In law: the term ends on 1 September 2036, and six months of grace on Sunday, 1 March 2037. They run on to the
  Monday.
  Source: Trade Marks Act 1999 of India s. 25(3); General Clauses Act 1897 s. 10
calendar: 2026-09-01  # Tuesday
offices: [IN]
parties:
  lumen: {name: Lumen, home: IN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IN, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: IN, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 3835 days  # Monday 2037-03-02
  - id: in-time
    renew: {right: nova, at_office: IN}
  - jump: 1 day  # Tuesday 2037-03-03
  - id: late
    renew: {right: orbit, at_office: IN}
expect:
  - outcome: {step: in-time, is: committed}
  - outcome: {step: late, is: refused}
  - at_end: {right: nova, status: registered}
  - at_end: {right: orbit, status: expired}
