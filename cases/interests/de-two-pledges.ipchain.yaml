ipchain: 1
title: Which of two pledges of a German mark ranks first, the older or the one recorded first?
description: |
  In law: the older one. Pledges rank by the time of their creation.
  Source: BGB ss. 1209, 1273(2); MarkenG s. 29(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    pledge: {right: nova, at_office: DE, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    pledge: {right: nova, at_office: DE, from: lumen, to: vesta, signed: 2026-08-03}
expect:
  - at_end: {right: nova, pledgees: [vesta, umbra]}
