ipchain: 1
title: Until when can a French mark be renewed if the grace period ends on a Saturday?
description: |
  In law: the term ends on 6 March 2036, and six months of grace on Saturday, 6 September 2036. They run on to the
  Monday.
  Source: Code de la propriété intellectuelle Art. R712-24, R718-2
calendar: 2026-03-06  # Friday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: FR, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 3839 days  # Monday 2036-09-08
  - id: in-time
    renew: {right: nova, at_office: FR}
  - jump: 1 day  # Tuesday 2036-09-09
  - id: late
    renew: {right: orbit, at_office: FR}
expect:
  - outcome: {step: in-time, is: committed}
  - outcome: {step: late, is: refused}
  - at_end: {right: nova, status: registered}
  - at_end: {right: orbit, status: expired}
