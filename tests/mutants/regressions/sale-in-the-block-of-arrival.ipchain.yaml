ipchain: 1
title: A sale stands in the block in which the title arrives
seed: 466
duration: 31272 ms
offices: {EM: {}, MT: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}, QN: {name: Nordia, near: JP}}
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers:
  west: {offices: [EM, MT, QM], consensus: {model: hub, relay_window: 0 s}}
  east: {offices: [JP, KR, QN], consensus: {model: authority, relay_window: 0 s}}
links:
  - {id: bridge, between: [west, east], proof: members, relayers: 2, expires: 8 s}
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
  - {id: back, after: out, reaches: taken, move: {right: mark, at_office: JP, to_office: EM}}
  - {at: 18564 ms, assign: {right: mark, at_office: EM, from: ann, to: ben, share: 1/10}}
  - {after: out, reaches: final, assign: {right: mark, at_office: JP, from: ann, to: ben, share: 1/10}}
faults:
  - {at: 8733 ms, for: 4200 ms, ledger: west, partition: {isolate: random 2}}
  - {after: out, reaches: taken, for: 13272 ms, ledger: east, partition: {isolate: random 2}}
  - {after: out, reaches: final, for: 8743 ms, relay: {link: bridge, what: repeating, relayers: 2}}
expect: [{id: title-has-moved, outcome: {step: out, is: committed}}]
