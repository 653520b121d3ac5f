ipchain: 1
title: Which consensus crosses faster?
duration: 1 min
variants:
  consensus: {raft: raft, hub: hub}
compare: {axes: {consensus: [raft, hub]}, seeds: 1-2}
offices:
  EM: {}
  MT: {}
  EE: {}
  RU: {}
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
  - always: one-owner
  - always: one-title
