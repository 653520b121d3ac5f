ipchain: 1
title: May a pledged Chinese mark be licensed or sold?
description: |
  In law: only with the creditor's consent.
  Source: Civil Code of China Art. 444
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
  umbra: {name: Umbra, home: CN}
  vesta: {name: Vesta, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - pledge: {right: nova, at_office: CN, from: lumen, to: vesta}
  - id: licence
    license: {right: nova, at_office: CN, from: lumen, to: umbra, territory: [CN]}
  - id: sale
    assign: {right: nova, at_office: CN, from: lumen, to: borealis}
  - id: agreed
    assign: {right: nova, at_office: CN, from: lumen, to: borealis, consent: [vesta]}
expect:
  - outcome: {step: licence, is: refused, because: consent-missing}
  - outcome: {step: sale, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
  - at_end: {right: nova, owner: borealis}
