ipchain: 1
title: From when is a European patent lost that is revoked in opposition?
description: |
  In law: the application and the patent are deemed to have had no effect from the outset.
  Source: EPC Art. 68, 99(1)
calendar: 2026-01-13  # Tuesday
offices: [EP]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: lumen, words: Drill}
  - jump: 778 days  # Wednesday 2028-03-01
  - grant: {right: drill, at_office: EP}
  - jump: 184 days  # Friday 2028-09-01
  - id: attack
    oppose: {right: drill, at_office: EP, by: umbra}
  - jump: 546 days  # Friday 2030-03-01
  - decide: {challenge: attack, at_office: EP, upheld: yes}
expect:
  - at_end: {right: drill, status: ceased, lost_from: 2026-01-13}
