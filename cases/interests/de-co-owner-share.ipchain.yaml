ipchain: 1
title: May a co-owner of a German mark sell its share alone?
description: |
  In law: each may dispose of its own share.
  Source: BGB s. 747; MarkenG s. 27(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: nova, at_office: DE, from: lumen, to: borealis, share: 1/2}
  - id: sale
    assign: {right: nova, at_office: DE, from: borealis, to: vesta, share: 1/2}
expect:
  - outcome: {step: sale, is: committed}
