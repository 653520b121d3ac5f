ipchain: 1
title: Is the link open again?
duration: 4 min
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
ledgers:
  a: {offices: [EM, MT, EE, LT], consensus: pbft}
  b: {offices: [RU, JP, AU, KR], consensus: raft}
links:
  - {id: ab, between: [a, b], heard_within: 30 s, expires: 20 s}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: m, at: 10 s, move: {right: mark, at_office: EM, to_office: RU}}
  - {id: pa, at: 80 s, propose: {at_office: EM, decision: upgrade, reopens: ab}}
  - {id: v-pa, vote: {proposal: pa, ballots: {EM: yes, MT: yes, EE: yes, LT: yes}}}
  - {id: pb, at: 130 s, propose: {at_office: RU, decision: upgrade, reopens: ab}}
  - {id: v-pb, vote: {proposal: pb, ballots: {RU: yes, JP: yes, AU: yes, KR: yes}}}
  - {id: m2, at: 170 s, move: {right: mark, at_office: EM, to_office: RU}}
faults:
  - {at: 9 s, until: 69 s, relay: {link: ab, what: silent}}
expect:
  - always: one-title
