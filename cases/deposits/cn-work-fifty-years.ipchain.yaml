ipchain: 1
title: When does Chinese copyright end if the author died in March 1976?
description: |
  In law: with 31 December 2026, the fiftieth year after the death.
  Source: PRC Copyright Law Art. 23
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  ada: {name: Ada, home: CN}
  lumen: {name: Lumen, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: poem, kind: work, at_office: CN, owner: ada}
  - death: {right: poem, at_office: CN, day: 1976-03-05}
  - jump: 352 days  # Thursday 2026-12-31
  - id: last-day
    license: {right: poem, at_office: CN, from: ada, to: lumen, territory: [CN]}
  - jump: 1 day  # Friday 2027-01-01
  - id: too-late
    license: {right: poem, at_office: CN, from: ada, to: umbra, territory: [CN]}
expect:
  - outcome: {step: too-late, is: refused, because: life-cycle}
  - outcome: {step: last-day, is: committed}
