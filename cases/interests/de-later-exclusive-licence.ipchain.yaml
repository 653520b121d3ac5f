ipchain: 1
title: Does an exclusive licence end a simple one that was granted before?
description: |
  In law: it does not.
  Source: MarkenG s. 30(5)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 412 days  # Monday 2027-03-01
  - id: simple
    license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE]}
  - jump: 92 days  # Tuesday 2027-06-01
  - license: {right: nova, at_office: DE, from: lumen, to: borealis, territory: [DE], exclusive: yes}
expect:
  - legal_effect: {of: simple, in: [DE]}
