ipchain: 1
title: Who can deal in the Russian part after a sale?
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
  cedar: {name: Cedar, home: EM}
  dune: {name: Dune, home: EM}
ledgers:
  a: {offices: [EM, MT, EE]}
  b: {offices: [RU, QP, QN]}
links:
  - {id: ab, between: [a, b]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [RU]}}
  - {id: s, assign: {right: mark, at_office: EM, from: aurora, to: borealis}}
  - {id: r, record: {right: mark, at_office: RU}}
  - {id: lb, license: {right: mark, at_office: RU, from: borealis, to: cedar, territory: [RU]}}
  - {id: la, license: {right: mark, at_office: RU, from: aurora, to: dune, territory: [RU], exclusive: yes}}
  - {id: su, surrender: {right: mark, at_office: RU, by: aurora}}
expect:
  - always: one-owner
  - always: one-title
