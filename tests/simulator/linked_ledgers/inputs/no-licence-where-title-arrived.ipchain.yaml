ipchain: 1
title: Can the office that got the title license it?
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
  - {id: m, move: {right: mark, at_office: EM, to_office: RU}}
  - {id: l, license: {right: mark, at_office: RU, from: aurora, to: borealis, territory: [RU]}}
expect:
  - outcome: {step: l, is: final}
