ipchain: 1
title: Until when can a European patent be opposed?
description: |
  In law: for nine months from the grant, not from the filing. They end with 15 December 2027.
  Source: EPC Art. 99(1); EPC Rule 131(4)
calendar: 2026-01-13  # Tuesday
offices: [EP]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: lumen, words: Drill}
  - jump: 426 days  # Monday 2027-03-15
  - grant: {right: drill, at_office: EP}
  - jump: 275 days  # Wednesday 2027-12-15
  - id: in-time
    oppose: {right: drill, at_office: EP, by: borealis}
  - jump: 1 day  # Thursday 2027-12-16
  - id: late
    oppose: {right: drill, at_office: EP, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
