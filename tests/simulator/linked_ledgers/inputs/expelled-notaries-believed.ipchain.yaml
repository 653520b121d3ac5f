ipchain: 1
title: Is the word of expelled notaries refused?
duration: 2 min
offices:
  EM: {}
  MT: {}
  EE: {}
  QM: {name: Meridia, near: SG}
  QX: {name: Examplia, near: SG}
  RU: {}
  JP: {}
  AU: {}
  KR: {}
parties:
  aurora: {name: Aurora, home: EM}
ledgers:
  a: {offices: [EM, MT, EE, QM, QX], governance: {quota: 51 %}}
  b: {offices: [RU, JP, AU, KR], consensus: raft}
links:
  - {id: ab, between: [a, b], proof: notaries, notaries: [EM, QM, QX, RU, JP, AU], heard_within: 30 s}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: p, propose: {at_office: EM, decision: expel-office, office: QM}}
  - {id: v-p, vote: {proposal: p, ballots: {EM: yes, EE: yes, MT: yes}}}
  - {id: p2, propose: {at_office: EM, decision: expel-office, office: QX}}
  - {id: v-p2, vote: {proposal: p2, ballots: {EM: yes, EE: yes, MT: yes}}}
  - {id: m, at: 60 s, move: {right: mark, at_office: EM, to_office: RU}}
faults:
  - {at: 50 s, relay: {link: ab, what: lying, relayers: 1, signers: [QM, QX]}}
expect:
  - always: same-ledger
