ipchain: 1
title: Does a sale end the dependence on the basic mark?
description: |
  In law: the designations fall whether or not the registration was transferred.
  Source: Madrid Protocol Art. 6(3)
calendar: 2026-03-10  # Tuesday
offices: [JP, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [JP]}
  - jump: 365 days  # Wednesday 2027-03-10
  - assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - jump: 366 days  # Friday 2028-03-10
  - id: attack
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack, at_office: DE, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [JP]}
