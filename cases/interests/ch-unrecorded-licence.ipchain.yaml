ipchain: 1
title: Does an unrecorded licence bind the buyer of a Swiss patent who is in good faith?
description: |
  In law: it has no effect against that buyer.
  Source: Swiss PatG Art. 34(3)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - register: {right: drill, kind: patent, at_office: CH, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: CH}
  - jump: 231 days  # Tuesday 2026-09-01
  - assign: {right: drill, at_office: CH, from: lumen, to: borealis}
  - id: licence
    license: {right: drill, at_office: CH, from: lumen, to: umbra, territory: [CH], signed: 2026-06-01}
expect:
  - legal_effect: {of: licence, not_in: [CH]}
