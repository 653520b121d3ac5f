ipchain: 1
title: Can a UK mark be restored nine months after it expired?
description: |
  In law: yes, if the failure to renew was unintentional. After thirteen months it cannot.
  Source: Trade Marks Act 1994 s. 43(5); Trade Marks Rules 2008 r. 37
calendar: 2026-01-15  # Thursday
consensus: hub
offices: [GB]
parties:
  alder: {name: Alder, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: alder, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: GB, owner: alder, words: ORBIT, nice_classes: [9]}
  - jump: 3926 days  # Wednesday 2036-10-15
  - id: nine
    restore: {right: nova, at_office: GB, grounds: the failure to renew was unintentional}
  - jump: 124 days  # Monday 2037-02-16
  - id: thirteen
    restore: {right: orbit, at_office: GB, grounds: the failure to renew was unintentional}
expect:
  - outcome: {step: nine, is: committed}
  - outcome: {step: thirteen, is: refused}
  - at_end: {right: nova, status: registered}
