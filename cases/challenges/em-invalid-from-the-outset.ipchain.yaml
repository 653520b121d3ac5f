ipchain: 1
title: From when is an EU mark lost that is declared invalid for one class?
description: |
  In law: for that class it is deemed never to have had effect.
  Source: EUTMR Art. 62(2)
calendar: 2026-01-13  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 2969 days  # Wednesday 2034-03-01
  - id: attack
    challenge: {right: nova, at_office: EM, by: umbra, ground: invalidity, part_of: [25]}
  - jump: 365 days  # Thursday 2035-03-01
  - decide: {challenge: attack, at_office: EM, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, classes: [9], lost_from: 2026-01-13}
