ipchain: 1
title: Does a clerk take 40 s for an extension from another ledger?
duration: 1 min
offices:
  EM: {}
  MT: {}
  EE: {}
  RU: {review: 40 s}
  QP: {name: Patent Court, near: RU, role: court}
  QN: {name: Notary Chamber, near: RU}
parties:
  aurora: {name: Aurora, home: EM}
ledgers:
  a: {offices: [EM, MT, EE]}
  b: {offices: [RU, QP, QN]}
links:
  - {id: ab, between: [a, b]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [RU]}}
expect:
  - limit: {metric: crossing_time, above: 40 s}
