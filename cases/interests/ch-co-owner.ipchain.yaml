ipchain: 1
title: What may a co-owner of a Swiss patent do alone?
description: |
  In law: it may sell its share. A licence needs the other's consent.
  Source: Swiss PatG Art. 33(2), 34(2)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
  vesta: {name: Vesta, home: CH}
steps:
  - register: {right: drill, kind: patent, at_office: CH, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: CH}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: CH, from: lumen, to: borealis, share: 1/2}
  - id: licence-alone
    license: {right: drill, at_office: CH, from: borealis, to: umbra, territory: [CH]}
  - id: licence-agreed
    license: {right: drill, at_office: CH, from: borealis, to: umbra, territory: [CH], consent: [lumen]}
  - id: sale
    assign: {right: drill, at_office: CH, from: borealis, to: vesta, share: 1/2}
expect:
  - outcome: {step: licence-alone, is: refused, because: consent-missing}
  - outcome: {step: licence-agreed, is: committed}
  - outcome: {step: sale, is: committed}
