ipchain: 1
title: Can two exclusive licences reach one register?
duration: 1 min
offices:
  EM: {}
  MT: {}
  EE: {}
  RU: {}
  QP: {name: Patent Court, near: RU, role: court}
  QN: {name: Notary Chamber, near: RU}
  JP: {}
  AU: {}
  KR: {}
parties:
  aurora: {name: Aurora, home: EM}
  borealis: {name: Borealis, home: EM}
  cedar: {name: Cedar, home: EM}
ledgers:
  a: {offices: [EM, MT, EE]}
  b: {offices: [RU, QP, QN]}
  c: {offices: [JP, AU, KR]}
links:
  - {id: ab, between: [a, b]}
  - {id: ac, between: [a, c]}
  - {id: bc, between: [b, c]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [RU, JP]}}
  - {id: m, move: {right: mark, at_office: EM, to_office: JP}}
  - {id: l1, license: {right: mark, at_office: EM, from: aurora, to: borealis, territory: [RU], exclusive: yes}}
  - {id: l2, license: {right: mark, at_office: JP, from: aurora, to: cedar, territory: [RU], exclusive: yes}}
  - {id: r1, recognise: {entry_of: l1, at_office: RU}}
  - {id: r2, recognise: {entry_of: l2, at_office: RU}}
expect:
  - always: one-owner
  - always: one-title
