ipchain: 1
title: Drawn move 127
seed: 127
duration: 45000 ms
offices: {EM: {}, MT: {}, GB: {}, EE: {}, QM: {name: Meridia, near: EM}, JP: {}, KR: {}, SG: {}, QN: {name: Nordia, near: JP}}
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}
ledgers:
  west: {offices: [EM, MT, GB, EE, QM], consensus: pbft}
  east: {offices: [JP, KR, SG, QN], consensus: pbft}
links:
  - {id: bridge, between: [west, east], proof: notaries, relayers: 1, expires: 5 s, notaries: [MT, EE, QM, KR, SG, QN], heard_within: 20 s}
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {extend: {right: mark, at_office: EM, to: [JP]}}
  - {freeze: {right: mark, at_office: JP}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
  - {id: back, after: out, reaches: taken, move: {right: mark, at_office: JP, to_office: EM}}
  - {at: 8330 ms, assign: {right: mark, at_office: EM, from: ann, to: ben, share: 1/10}}
  - {after: out, reaches: taken, assign: {right: mark, at_office: JP, from: ann, to: ben, share: 1/10}}
  - {id: expel, at: 5 s, propose: {at_office: EM, decision: expel-office, office: QM}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes, EE: yes}}}
  - {id: reopen-west, at: 35 s, propose: {at_office: EM, decision: upgrade, reopens: bridge}}
  - {vote: {proposal: reopen-west, ballots: {EM: yes, MT: yes, GB: yes, EE: yes}}}
  - {id: reopen-east, at: 35 s, propose: {at_office: JP, decision: upgrade, reopens: bridge}}
  - {vote: {proposal: reopen-east, ballots: {JP: yes, KR: yes, SG: yes}}}
faults:
  - {after: out, reaches: final, for: 16587 ms, ledger: east, crash: all}
  - {after: out, reaches: taken, for: 3513 ms, relay: {link: bridge, what: repeating, relayers: 1}}
  - {at: 3 s, for: 24 s, relay: {link: bridge, what: silent}}
