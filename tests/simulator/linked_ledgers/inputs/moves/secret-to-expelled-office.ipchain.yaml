ipchain: 1
title: Drawn move 1509
seed: 1509
duration: 28237 ms
offices: {EM: {}, MT: {}, GB: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}, SG: {}, QN: {name: Nordia, near: JP}}
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers:
  west: {offices: [EM, MT, GB, QM], consensus: raft}
  east: {offices: [JP, KR, SG, QN], consensus: hotstuff}
links:
  - {id: bridge, between: [west, east], proof: hash-lock, relayers: 1, expires: 5 s}
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
  - {at: 7444 ms, assign: {right: mark, at_office: EM, from: ann, to: ben, share: 1/10}}
  - {after: out, reaches: submitted, assign: {right: mark, at_office: JP, from: ann, to: ben, share: 1/10}}
  - {id: expel, at: 7 s, propose: {at_office: EM, decision: expel-office, office: QM}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes}}}
faults:
  - {after: out, reaches: submitted, for: 10237 ms, ledger: west, partition: {isolate: random 2}}
  - {at: 1 s, for: 8 s, relay: {link: bridge, what: lying, signers: [QM]}}
