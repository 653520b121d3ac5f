ipchain: 1
title: Drawn move 535
seed: 535
duration: 38000 ms
offices: {EM: {}, MT: {}, GB: {}, EE: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}, QN: {name: Nordia, near: JP}}
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers:
  west: {offices: [EM, MT, GB, EE, QM], consensus: tendermint}
  east: {offices: [JP, KR, QN], consensus: hub}
links:
  - {id: bridge, between: [west, east], proof: hash-lock, relayers: 1, expires: 8 s}
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
  - {id: back, after: out, reaches: final, move: {right: mark, at_office: JP, to_office: EM}}
  - {at: 16983 ms, assign: {right: mark, at_office: EM, from: ann, to: ben, share: 1/10}}
  - {after: out, reaches: final, assign: {right: mark, at_office: JP, from: ann, to: ben, share: 1/10}}
  - {id: expel, at: 5 s, propose: {at_office: EM, decision: expel-office, office: QM}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes, EE: yes}}}
faults:
  - {after: out, reaches: final, for: 4042 ms, ledger: east, pause: all}
  - {after: out, reaches: sent, for: 8126 ms, ledger: east, crash: all}
  - {at: 9429 ms, for: 12929 ms, relay: {link: bridge, what: slow, relayers: 1, delay: 10 s}}
  - {at: 1 s, for: 20 s, relay: {link: bridge, what: lying, signers: [QM]}}
