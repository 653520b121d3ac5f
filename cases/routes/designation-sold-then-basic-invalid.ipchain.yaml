ipchain: 1
title: Is a sold designation in force after the basic mark was declared invalid in year 3?
description: |
  In law: no. A designation falls with its basic mark, also after it was assigned separately.
  Source: Madrid Protocol Art. 6(3)
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [JP, IB, DE, GB]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
  cedar: {name: Cedar, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 2026-09-08
  - extend: {right: nova, at_office: DE, to: [IB, JP, GB], route: madrid}
  - jump: 2027-09-07
  - id: sale
    assign: {right: nova, at_office: IB, from: alder, to: birch, territory: [JP]}
  - jump: 2028-06-06
  - id: attack
    challenge: {right: nova, at_office: DE, by: cedar, ground: invalidity}
  - jump: 2029-03-06
  - id: decision
    decide: {challenge: attack, at_office: DE, upheld: yes}
  - jump: 2030-03-05
expect:
  - at_end: {right: nova/2, status: cancelled, last_day: 2029-03-05, at_offices: [JP]}
ask:
  - status: nova
