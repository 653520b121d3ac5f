ipchain: 1
title: Which of two pledges of a Korean mark ranks first if the later creditor knew of the older one?
description: |
  In law: the one recorded first. A pledge has no effect before its entry.
  Source: Trademark Act of Korea Art. 96(1)(ii)
calendar: 2026-01-13  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  umbra: {name: Umbra, home: KR}
  vesta: {name: Vesta, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    pledge: {right: nova, at_office: KR, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    pledge: {right: nova, at_office: KR, from: lumen, to: vesta, signed: 2026-08-03}
expect:
  - at_end: {right: nova, pledgees: [umbra, vesta]}
