ipchain: 1
title: Is a designation that was sold for one class in force after the basic mark lost that class?
description: |
  In law: no. It is cancelled with its last class, and the buyer can transform it.
  The seller keeps the other classes.
  Source: Madrid Protocol Art. 6(3), (4), 9quinquies
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [JP, IB, DE, GB]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
  cedar: {name: Cedar, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: alder, words: NOVA, nice_classes: [9, 25, 35]}
  - jump: 2026-09-08
  - extend: {right: nova, at_office: DE, to: [IB, JP, GB], route: madrid}
  - jump: 2027-09-07
  - id: sale
    assign: {right: nova, at_office: IB, from: alder, to: birch, territory: [JP], part_of: [9]}
  - jump: 2028-06-06
  - id: attack
    challenge: {right: nova, at_office: DE, by: cedar, ground: invalidity}
  - jump: 2029-03-06
  - id: decision
    decide: {challenge: attack, at_office: DE, upheld: yes, part_of: [9]}
  - jump: 2029-04-03
  - register: {right: neo, kind: trade-mark, at_office: JP, owner: birch, words: NOVA, transforms: nova/2}
  - jump: 2030-03-05
  - surrender: {right: nova, at_office: DE, part_of: [35]}
expect:
  - at_end: {right: nova/2, status: cancelled, last_day: 2029-03-05, at_offices: [JP]}
  - at_end: {right: nova, status: registered, classes: [25], at_offices: [JP, GB]}
  - at_end: {right: neo, owner: birch, classes: [9], at_offices: [JP]}
