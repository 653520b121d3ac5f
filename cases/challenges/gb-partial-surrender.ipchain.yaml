ipchain: 1
title: Can a UK mark be given up for one class?
description: |
  In law: it can, and stays for the others.
  Source: Trade Marks Act 1994 s. 45(1)
calendar: 2026-01-13  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9, 25, 35]}
  - jump: 412 days  # Monday 2027-03-01
  - surrender: {right: nova, at_office: GB, part_of: [25]}
  - id: licence
    license: {right: nova, at_office: GB, from: lumen, to: borealis, territory: [GB], part_of: [25]}
expect:
  - at_end: {right: nova, status: registered, classes: [9, 35]}
  - outcome: {step: licence, is: refused}
