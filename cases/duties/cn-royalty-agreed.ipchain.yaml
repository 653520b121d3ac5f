ipchain: 1
title: Can the co-owners of a Chinese patent agree not to share royalties?
description: |
  In law: yes, their agreement comes first.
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
  - license: {right: drill, at_office: CN, from: lumen, to: umbra, territory: [CN], royalty: {amount: 1000 CNY, every: 3 months, shared: no}}
  - jump: 366 days  # Thursday 2028-06-01
expect:
  - owed: {by: umbra, to: lumen, exactly: 4000 CNY}
  - owed: {by: umbra, to: borealis, exactly: 0 CNY}
