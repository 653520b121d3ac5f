ipchain: 1
title: Does a sub-licence wait for its parent?
duration: 40 s
seed: 2
offices:
  EM: {}
  MT: {}
  EE: {}
  LT: {}
  RU: {}
  JP: {}
  AU: {}
  KR: {}
parties:
  aurora: {name: Aurora, home: EM}
  borealis: {name: Borealis, home: EM}
  cedar: {name: Cedar, home: EM}
ledgers:
  a: {offices: [EM, MT, EE, LT], consensus: pbft}
  b: {offices: [RU, JP, AU, KR], consensus: raft}
links:
  - {id: ab, between: [a, b]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [RU]}}
  - {id: l1, license: {right: mark, at_office: EM, from: aurora, to: borealis, territory: [RU], sublicence: yes}}
  - {id: l2, license: {right: mark, at_office: EM, from: borealis, to: cedar, territory: [RU]}}
  - {id: r1, at: 15 s, recognise: {entry_of: l1, at_office: RU}}
  - {id: r2, at: 20 s, recognise: {entry_of: l2, at_office: RU}}
faults:
  - {at: 14 s, until: 25 s, relay: {link: ab, what: silent}}
expect:
  - outcome: {step: r2, is: final}
