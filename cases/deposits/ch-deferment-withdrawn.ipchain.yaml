ipchain: 1
title: Who can read a deferred Swiss design that is given up before its day of publication?
description: |
  In law: only the office; it stays secret for good.
  Source: DesG Art. 26(3)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  lumen: {name: Lumen, home: CH}
steps:
  - id: drawing
    register: {right: lamp, kind: design, at_office: CH, owner: lumen,
      confidential: {to: [CH], text: A lamp like a drop., release: 30 months}}
  - jump: 504 days  # Tuesday 2027-06-01
  - surrender: {right: lamp, at_office: CH}
  - jump: 594 days  # Monday 2029-01-15
expect:
  - confidential: {of: drawing, read_by: [CH]}
