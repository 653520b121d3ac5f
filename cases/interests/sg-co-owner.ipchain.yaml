ipchain: 1
title: May a co-owner of a Singapore mark license it or charge its share alone?
description: |
  In law: both need the other's consent.
  Source: Trade Marks Act 1998 of Singapore s. 37(4)
calendar: 2026-01-13  # Tuesday
offices: [SG]
parties:
  lumen: {name: Lumen, home: SG}
  borealis: {name: Borealis, home: SG}
  umbra: {name: Umbra, home: SG}
steps:
  - register: {right: nova, kind: trade-mark, at_office: SG, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: nova, at_office: SG, from: lumen, to: borealis, share: 1/2}
  - id: licence-alone
    license: {right: nova, at_office: SG, from: borealis, to: umbra, territory: [SG]}
  - id: licence-agreed
    license: {right: nova, at_office: SG, from: borealis, to: umbra, territory: [SG], consent: [lumen]}
  - id: charge-alone
    pledge: {right: nova, at_office: SG, from: borealis, to: umbra}
  - id: charge-agreed
    pledge: {right: nova, at_office: SG, from: borealis, to: umbra, consent: [lumen]}
expect:
  - outcome: {step: licence-alone, is: refused, because: consent-missing}
  - outcome: {step: licence-agreed, is: committed}
  - outcome: {step: charge-alone, is: refused, because: consent-missing}
  - outcome: {step: charge-agreed, is: committed}
