ipchain: 1
title: May a co-owner of a Korean mark license it or sell its share alone?
description: |
  In law: both need the other's consent.
  Source: Trademark Act of Korea Art. 93(2), (3)
calendar: 2026-01-13  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  borealis: {name: Borealis, home: KR}
  umbra: {name: Umbra, home: KR}
  vesta: {name: Vesta, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: nova, at_office: KR, from: lumen, to: borealis, share: 1/2}
  - id: licence-alone
    license: {right: nova, at_office: KR, from: borealis, to: umbra, territory: [KR]}
  - id: licence-agreed
    license: {right: nova, at_office: KR, from: borealis, to: umbra, territory: [KR], consent: [lumen]}
  - id: sale-alone
    assign: {right: nova, at_office: KR, from: borealis, to: vesta, share: 1/2}
  - id: sale-agreed
    assign: {right: nova, at_office: KR, from: borealis, to: vesta, share: 1/2, consent: [lumen]}
expect:
  - outcome: {step: licence-alone, is: refused, because: consent-missing}
  - outcome: {step: licence-agreed, is: committed}
  - outcome: {step: sale-alone, is: refused, because: consent-missing}
  - outcome: {step: sale-agreed, is: committed}
