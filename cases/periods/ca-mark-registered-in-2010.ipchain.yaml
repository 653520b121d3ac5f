ipchain: 1
title: When is a Canadian mark of 2010 due for renewal, and for how long is it renewed?
description: |
  In law: after 15 years. The renewal is for 10 years, because the old term ends after 17 June 2019.
  Source: Trademarks Act ss. 46(1), 73(4); Miller IP Law on renewing Canadian marks
calendar: 2009-01-13  # Tuesday
offices: [CA]
parties:
  lumen: {name: Lumen, home: CA}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CA, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2010-03-09  # Tuesday
  - grant: {right: nova, at_office: CA}
  - jump: 2020-03-02  # Monday
  - id: year-10
    renew: {right: nova, at_office: CA}
  - jump: 2025-03-03  # Monday
  - id: year-15
    renew: {right: nova, at_office: CA}
  - jump: 2034-03-01  # Wednesday
  - id: year-24
    renew: {right: nova, at_office: CA}
  - jump: 2035-03-01  # Thursday
  - id: year-25
    renew: {right: nova, at_office: CA}
expect:
  - outcome: {step: year-10, is: refused, because: too-early}
  - outcome: {step: year-15, is: committed}
  - outcome: {step: year-24, is: refused, because: too-early}
  - outcome: {step: year-25, is: committed}
