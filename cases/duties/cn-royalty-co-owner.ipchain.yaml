ipchain: 1
title: Must the co-owner of a Chinese patent share its royalties?
description: |
  In law: yes, they are distributed among the co-owners.
  Source: Patent Law Art. 14
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: drill, kind: patent, at_office: CN, owner: lumen}
  - jump: 504 days  # Tuesday 2027-06-01
  - grant: {right: drill, at_office: CN}
  - assign: {right: drill, at_office: CN, from: lumen, to: borealis, share: 1/2}
  - license: {right: drill, at_office: CN, from: lumen, to: umbra, territory: [CN], royalty: {amount: 1000 CNY, every: 3 months}}
  - jump: 366 days  # Thursday 2028-06-01
expect:
  - owed: {by: umbra, to: lumen, exactly: 2000 CNY}
  - owed: {by: umbra, to: borealis, exactly: 2000 CNY}
