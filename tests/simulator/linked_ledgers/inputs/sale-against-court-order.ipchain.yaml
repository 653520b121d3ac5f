ipchain: 1
title: Can a mark be sold against a court order?
duration: 1 min
offices:
  EM: {}
  MT: {}
  EE: {}
  RU: {}
  QP: {name: Patent Court, near: RU, role: court}
  QN: {name: Notary Chamber, near: RU}
parties:
  aurora: {name: Aurora, home: EM}
  borealis: {name: Borealis, home: EM}
ledgers:
  a: {offices: [EM, MT, EE]}
  b: {offices: [RU, QP, QN]}
links:
  - {id: ab, between: [a, b]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [RU]}}
  - {id: f, freeze: {right: mark, at_office: QP}}
  - {id: s, assign: {right: mark, at_office: EM, from: aurora, to: borealis}}
expect:
  - always: one-owner
  - always: one-title
