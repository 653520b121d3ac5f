ipchain: 1
title: Does a simple licence bind the buyer of a Japanese patent?
description: |
  In law: it does, without any entry.
  Source: Patent Act of Japan Art. 99
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  borealis: {name: Borealis, home: JP}
  umbra: {name: Umbra, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: JP}
  - jump: 231 days  # Tuesday 2026-09-01
  - assign: {right: drill, at_office: JP, from: lumen, to: borealis}
  - id: licence
    license: {right: drill, at_office: JP, from: lumen, to: umbra, territory: [JP], signed: 2026-06-01}
expect:
  - legal_effect: {of: licence, in: [JP]}
