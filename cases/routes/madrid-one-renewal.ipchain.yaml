ipchain: 1
title: Does one renewal at WIPO keep the designations?
description: |
  In law: the renewal covers every designation, so the UK one lives in 2037.
  Source: Madrid Protocol Art. 7(1); Madrid Regulations Rule 31(2), (3)
calendar: 2026-01-13  # Tuesday
offices: [IB, GB]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: IB, to: [GB]}
  - jump: 3548 days  # Monday 2035-10-01
  - renew: {right: nova, at_office: IB}
  - jump: 609 days  # Monday 2037-06-01
  - id: licence
    license: {right: nova, at_office: IB, from: lumen, to: umbra, territory: [GB]}
expect:
  - at_end: {right: nova, status: registered, at_offices: [GB]}
  - outcome: {step: licence, is: committed}
