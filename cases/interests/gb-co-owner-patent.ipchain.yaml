ipchain: 1
title: May a co-owner of a UK patent mortgage or sell its share alone?
description: |
  In law: both need the other's consent.
  Source: Patents Act 1977 s. 36(3)
calendar: 2026-01-13  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
  umbra: {name: Umbra, home: GB}
  vesta: {name: Vesta, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: GB}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: GB, from: lumen, to: borealis, share: 1/2}
  - id: mortgage-alone
    pledge: {right: drill, at_office: GB, from: borealis, to: umbra}
  - id: mortgage-agreed
    pledge: {right: drill, at_office: GB, from: borealis, to: umbra, consent: [lumen]}
  - id: sale-alone
    assign: {right: drill, at_office: GB, from: borealis, to: vesta, share: 1/2}
  - id: sale-agreed
    assign: {right: drill, at_office: GB, from: borealis, to: vesta, share: 1/2, consent: [lumen]}
expect:
  - outcome: {step: mortgage-alone, is: refused, because: consent-missing}
  - outcome: {step: mortgage-agreed, is: committed}
  - outcome: {step: sale-alone, is: refused, because: consent-missing}
  - outcome: {step: sale-agreed, is: committed}
