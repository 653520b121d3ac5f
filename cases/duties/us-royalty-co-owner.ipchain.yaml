ipchain: 1
title: Must the co-owner of a US patent share its royalties?
description: |
  In law: no, each may use the patent without accounting to the others.
  Source: 35 USC 262
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
  borealis: {name: Borealis, home: US}
  umbra: {name: Umbra, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: US, owner: lumen}
  - jump: 504 days  # Tuesday 2027-06-01
  - grant: {right: drill, at_office: US}
  - assign: {right: drill, at_office: US, from: lumen, to: borealis, share: 1/2}
  - license: {right: drill, at_office: US, from: lumen, to: umbra, territory: [US], royalty: {amount: 1000 USD, every: 3 months}}
  - jump: 366 days  # Thursday 2028-06-01
expect:
  - owed: {by: umbra, to: lumen, exactly: 4000 USD}
  - owed: {by: umbra, to: borealis, exactly: 0 USD}
