ipchain: 1
title: Can an EU mark be licensed for Germany only?
description: |
  In law: it can. The EUIPO records the licence, and it binds third parties in that state.
  Source: EUTMR Art. 25(1), (5), 27(1)
calendar: 2026-01-13
offices: [EM, DE, FR]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
  cedar: {name: Cedar, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 2027-03-09
  - id: german
    license: {right: nova, at_office: EM, from: alder, to: birch, territory: [DE], exclusive: yes}
  - id: french
    license: {right: nova, at_office: EM, from: alder, to: cedar, territory: [FR], exclusive: yes}
expect:
  - outcome: {step: german, is: committed}
  - outcome: {step: french, is: committed}
  - legal_effect: {of: german, in: [DE]}
  - legal_effect: {of: french, in: [FR]}
ask:
  - legal_effect: german
