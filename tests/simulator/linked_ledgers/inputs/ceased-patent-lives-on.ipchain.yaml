ipchain: 1
title: Can a patent outlive its 20 years by moving?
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
  - {id: file, at: 3 s, register: {right: pat, kind: patent, at_office: EE, owner: aurora}}
  - {id: g, decide: {right: pat, at_office: EE, upheld: no}}
  - {id: m, at: 10 s, move: {right: pat, at_office: EE, to_office: RU}}
  - {id: j, at: 15 s, jump: 21 years}
  - {id: s, at: 40 s, assign: {right: pat, at_office: RU, from: aurora, to: borealis}}
faults:
  - {at: 9 s, until: 29 s, relay: {link: ab, what: silent}}
expect:
  - always: one-owner
  - always: one-title
