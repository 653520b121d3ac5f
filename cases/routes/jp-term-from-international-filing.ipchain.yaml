ipchain: 1
title: Do the twenty years of a patent run from the entry into the national phase?
description: |
  In law: they run from the international filing, which counts as the filing in each designated state.
  Source: PCT Art. 11(3); Patent Act of Japan Art. 67(1)
calendar: 2026-03-10  # Tuesday
offices: [JP, GB]
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
  vesta: {name: Vesta, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - jump: 814 days  # Thursday 2028-06-01
  - extend: {right: drill, at_office: GB, to: [JP], route: pct}
  - jump: 365 days  # Friday 2029-06-01
  - grant: {right: drill, at_office: JP}
  - jump: 6117 days  # Thursday 2046-03-01
  - id: before
    license: {right: drill, at_office: JP, from: lumen, to: borealis, territory: [JP], exclusive: yes}
  - jump: 19 days  # Tuesday 2046-03-20
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: JP, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: drill, status: ceased, at_offices: [JP]}
  - outcome: {step: before, is: committed}
