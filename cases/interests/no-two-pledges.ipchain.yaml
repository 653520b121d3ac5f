ipchain: 1
title: Which of two pledges of a Norwegian mark ranks first if the later creditor knew of the older one?
description: |
  In law: the older one, although it was recorded second.
  Source: Varemerkeloven s. 56 b
calendar: 2026-01-13  # Tuesday
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
  umbra: {name: Umbra, home: NO}
  vesta: {name: Vesta, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    pledge: {right: nova, at_office: NO, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    pledge: {right: nova, at_office: NO, from: lumen, to: vesta, signed: 2026-08-03}
expect:
  - at_end: {right: nova, pledgees: [vesta, umbra]}
