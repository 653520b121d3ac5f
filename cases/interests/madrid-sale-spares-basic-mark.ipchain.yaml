ipchain: 1
title: Where does a sale count that only WIPO has recorded?
description: |
  In law: for every designation. The basic mark needs a recordal of its own.
  Source: Madrid Protocol Art. 9; Regulations Rule 27(1); EUTMR Art. 27(1)
calendar: 2026-01-13
offices: [IB, EM, RU, AU, JP]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 2026-09-08
  - extend: {right: nova, at_office: EM, to: [IB, RU, AU, JP], route: madrid}
  - jump: 2029-06-05
  - id: sale
    assign: {right: nova, at_office: IB, from: alder, to: birch}
  - jump: 2029-12-04
expect:
  - legal_effect: {of: sale, in: [RU, AU, JP], not_in: [EM]}
ask:
  - legal_effect: sale
  - owner: nova
