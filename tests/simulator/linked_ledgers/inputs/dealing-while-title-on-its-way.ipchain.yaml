ipchain: 1
title: Can anybody deal in the mark while its title is on its way?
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
  - {id: m, at: 10 s, move: {right: mark, at_office: EM, to_office: RU}}
  - {id: l1, at: 20 s, license: {right: mark, at_office: RU, from: aurora, to: borealis, territory: [RU], exclusive: yes}}
  - {id: su, at: 25 s, surrender: {right: mark, at_office: RU}}
faults:
  - {at: 9 s, until: 35 s, relay: {link: ab, what: silent}}
expect:
  - always: one-title
