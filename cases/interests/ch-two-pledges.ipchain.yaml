ipchain: 1
title: Which of two pledges of a Swiss mark ranks first, the older or the one recorded first?
description: |
  In law: the one recorded first, if its holder was in good faith.
  Source: Swiss MSchG Art. 19(2)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  umbra: {name: Umbra, home: CH}
  vesta: {name: Vesta, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    pledge: {right: nova, at_office: CH, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    pledge: {right: nova, at_office: CH, from: lumen, to: vesta, signed: 2026-08-03}
expect:
  - at_end: {right: nova, pledgees: [umbra, vesta]}
