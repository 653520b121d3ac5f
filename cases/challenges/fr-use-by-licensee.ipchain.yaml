ipchain: 1
title: Does a licensee's use save a French mark?
description: |
  In law: use with the owner's consent counts as the owner's. The class that nobody used is lost from the day of the
  request.
  Source: Code de la propriété intellectuelle Art. L714-5, L716-3
calendar: 2026-01-13  # Tuesday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
  borealis: {name: Borealis, home: FR}
  umbra: {name: Umbra, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 363 days  # Monday 2027-01-11
  - license: {right: nova, at_office: FR, from: lumen, to: borealis, territory: [FR], part_of: [9]}
  - jump: 1095 days  # Thursday 2030-01-10
  - use: {right: nova, at_office: FR, by: borealis, part_of: [9]}
  - jump: 732 days  # Monday 2032-01-12
  - id: attack
    challenge: {right: nova, at_office: FR, by: umbra, ground: non-use}
  - jump: 141 days  # Tuesday 2032-06-01
  - decide: {challenge: attack, at_office: FR, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, classes: [9], lost_from: 2032-01-12}
