ipchain: 1
title: May a co-owner of an Indian patent license it or sell its share alone?
description: |
  In law: both need the other's consent.
  Source: Patents Act 1970 of India s. 50(3)
calendar: 2026-01-13  # Tuesday
offices: [IN]
parties:
  lumen: {name: Lumen, home: IN}
  borealis: {name: Borealis, home: IN}
  umbra: {name: Umbra, home: IN}
  vesta: {name: Vesta, home: IN}
steps:
  - register: {right: drill, kind: patent, at_office: IN, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: IN}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: IN, from: lumen, to: borealis, share: 1/2}
  - id: licence-alone
    license: {right: drill, at_office: IN, from: borealis, to: umbra, territory: [IN]}
  - id: licence-agreed
    license: {right: drill, at_office: IN, from: borealis, to: umbra, territory: [IN], consent: [lumen]}
  - id: sale-alone
    assign: {right: drill, at_office: IN, from: borealis, to: vesta, share: 1/2}
  - id: sale-agreed
    assign: {right: drill, at_office: IN, from: borealis, to: vesta, share: 1/2, consent: [lumen]}
expect:
  - outcome: {step: licence-alone, is: refused, because: consent-missing}
  - outcome: {step: licence-agreed, is: committed}
  - outcome: {step: sale-alone, is: refused, because: consent-missing}
  - outcome: {step: sale-agreed, is: committed}
