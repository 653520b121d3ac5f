ipchain: 1
title: Does a Madrid designation rank before a mark that was filed after its basic application?
description: |
  In law: it does within six months of the basic application, and not a day later.
  Source: Madrid Protocol Art. 4(2); Regulations Rules 9(4)(a)(iv), 14(2)(i)
calendar: 2026-01-13  # Tuesday
offices: [CN, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 48 days  # Monday 2026-03-02
  - register: {right: nova-cn, kind: trade-mark, at_office: CN, owner: borealis, words: NOVA, nice_classes: [9]}
  - register: {right: orbit-cn, kind: trade-mark, at_office: CN, owner: borealis, words: ORBIT, nice_classes: [9]}
  - jump: 133 days  # Monday 2026-07-13
  - id: in-time
    extend: {right: nova, at_office: DE, to: [CN], claims_priority: yes}
  - jump: 1 day  # Tuesday 2026-07-14
  - id: late
    extend: {right: orbit, at_office: DE, to: [CN], claims_priority: yes}
expect:
  - priority_date: {right: nova, at_office: CN, day: 2026-01-13}
  - outcome: {step: in-time, is: accepted}
  - outcome: {step: late, is: refused}
