ipchain: 1
title: Does a former creditor have to consent to the surrender of a German mark?
description: |
  In law: only a person who is still on record must.
  Source: MarkenG s. 48(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - pledge: {right: nova, at_office: DE, from: lumen, to: vesta}
  - jump: 273 days  # Monday 2027-03-01
  - discharge: {right: nova, at_office: DE, by: vesta}
  - id: surrender
    surrender: {right: nova, at_office: DE}
expect:
  - outcome: {step: surrender, is: committed}
  - at_end: {right: nova, status: surrendered}
