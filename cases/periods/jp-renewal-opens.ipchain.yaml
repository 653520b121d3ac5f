ipchain: 1
title: From when can a Japanese mark be renewed?
description: |
  In law: from six months before the expiry. The term ends on 4 March 2036.
  Source: Trademark Act of Japan Art. 19(1), 20(2)
calendar: 2026-03-04  # Wednesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
steps:
  - register: {right: nova, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3470 days  # Monday 2035-09-03
  - id: early
    renew: {right: nova, at_office: JP}
  - jump: 2 days  # Wednesday 2035-09-05
  - id: in-time
    renew: {right: nova, at_office: JP}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
