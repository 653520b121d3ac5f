ipchain: 1
title: Does an unrecorded licence bind the buyer of a German mark?
description: |
  In law: a transfer leaves earlier licences untouched, recorded or not.
  Source: MarkenG s. 30(5)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - id: licence
    license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE], signed: 2026-06-01}
expect:
  - legal_effect: {of: licence, in: [DE]}
