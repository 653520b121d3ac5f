ipchain: 1
title: Does a release give two titles although the receiver had taken nothing?
duration: 90 s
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
  - {id: m, at: 10 s, move: {right: mark, at_office: EM, to_office: RU}}
  - {id: p, at: 20 s, propose: {at_office: EM, decision: upgrade, releases: m}}
  - {id: v-p, vote: {proposal: p, ballots: {EM: yes, MT: yes, EE: yes, LT: yes}}}
  - {id: s1, at: 30 s, assign: {right: mark, at_office: EM, from: aurora, to: borealis}}
  - {id: s2, at: 60 s, assign: {right: mark, at_office: RU, from: aurora, to: cedar}}
faults:
  - {at: 9 s, until: 40 s, relay: {link: ab, what: silent}}
expect:
  - always: one-title
