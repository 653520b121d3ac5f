ipchain: 1
title: Who owns a French mark after a court has upheld a claim to it?
description: |
  In law: the person whose rights the filing violated.
  Source: Code de la propriété intellectuelle Art. L712-6
calendar: 2026-01-13  # Tuesday
offices: {FR: {}, QP: {name: Court, near: FR, role: court}}
parties:
  lumen: {name: Lumen, home: FR}
  umbra: {name: Umbra, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 778 days  # Wednesday 2028-03-01
  - id: attack
    challenge: {right: nova, at_office: FR, by: umbra, ground: title}
  - jump: 365 days  # Thursday 2029-03-01
  - decide: {challenge: attack, at_office: QP, upheld: yes}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: umbra, status: registered, at_offices: [FR]}
