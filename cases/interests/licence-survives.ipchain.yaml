ipchain: 1
title: Does a recorded licence survive the sale of a German mark?
description: |
  In law: a transfer leaves earlier licences untouched.
  Source: MarkenG s. 30(5)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - id: licence
    license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE]}
  - assign: {right: nova, at_office: DE, from: lumen, to: borealis}
expect:
  - legal_effect: {of: licence, in: [DE]}
  - at_end: {right: nova, owner: borealis, licensees: [umbra]}
