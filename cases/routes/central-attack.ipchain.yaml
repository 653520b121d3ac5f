ipchain: 1
title: Do designations fall with the basic mark?
description: |
  In law: the basic application is finally refused after a year, so protection in the UK ends and no licence can be
  entered.
  Source: Madrid Protocol Art. 6(3)
calendar: 2026-01-13  # Tuesday
offices: [GB, EM]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: EM, to: [GB]}
  - oppose: {right: nova, at_office: EM, by: borealis}
  - jump: 365 days  # Wednesday 2027-01-13
  - decide: {right: nova, at_office: EM, upheld: yes}
  - jump: 181 days  # Tuesday 2027-07-13
  - id: licence
    license: {right: nova, at_office: GB, from: lumen, to: umbra, territory: [GB]}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [GB]}
  - outcome: {step: licence, is: refused}
