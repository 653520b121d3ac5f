ipchain: 1
title: Drawn move 5941
seed: 5941
duration: 34065 ms
offices: {EM: {}, MT: {}, GB: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}, SG: {}, QN: {name: Nordia, near: JP}}
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers:
  west: {offices: [EM, MT, GB, QM], consensus: raft}
  east: {offices: [JP, KR, SG, QN], consensus: hotstuff}
links:
  - {id: bridge, between: [west, east], proof: hash-lock, relayers: 2, expires: 5 s}
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
  - {after: out, reaches: final, move: {right: mark, at_office: EM, to_office: KR}}
  - {id: back, after: out, reaches: taken, move: {right: mark, at_office: JP, to_office: EM}}
  - {at: 5756 ms, assign: {right: mark, at_office: EM, from: ann, to: ben, share: 1/10}}
  - {at: 12448 ms, assign: {right: mark, at_office: JP, from: ann, to: ben, share: 1/10}}
  - {id: expel, at: 3 s, propose: {at_office: EM, decision: expel-office, office: QM}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes}}}
faults:
  - {after: out, reaches: taken, for: 16065 ms, ledger: west, crash: leader}
  - {after: out, reaches: taken, for: 2295 ms, ledger: west, partition: {isolate: random 2}}
  - {at: 7101 ms, for: 4020 ms, relay: {link: bridge, what: slow, relayers: 2, delay: 11 s}}
  - {at: 1 s, for: 8 s, relay: {link: bridge, what: forging}}
