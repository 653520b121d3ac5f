ipchain: 1
title: May one co-owner of a Chinese patent grant a simple licence?
description: |
  In law: without an agreement to the contrary, each co-owner may.
  Source: Patent Law of China (2020) Art. 14
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: drill, kind: patent, at_office: CN, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: CN}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: CN, from: lumen, to: borealis, share: 1/2}
  - id: licence
    license: {right: drill, at_office: CN, from: borealis, to: umbra, territory: [CN]}
expect:
  - outcome: {step: licence, is: committed}
  - at_end: {right: drill, licensees: [umbra]}
