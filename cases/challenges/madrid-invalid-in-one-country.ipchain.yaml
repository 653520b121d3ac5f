ipchain: 1
title: Does the invalidation of one designation touch the others?
description: |
  In law: it concerns the effects in that country alone.
  Source: Madrid Regulations Rule 19; Madrid Protocol Art. 4(1)(a)
calendar: 2026-01-13  # Tuesday
offices: [GB, CH, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [GB, CH]}
  - jump: 778 days  # Wednesday 2028-03-01
  - id: attack
    challenge: {right: nova, at_office: GB, by: umbra, ground: invalidity}
  - jump: 184 days  # Friday 2028-09-01
  - decide: {challenge: attack, at_office: GB, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, at_offices: [CH, DE]}
  - at_end: {right: nova, status: cancelled, at_offices: [GB]}
