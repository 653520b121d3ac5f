ipchain: 1
title: The owner of a lapsed hash lock asks an expelled office
duration: 45 s
offices: [PL, EM, MT, GB, EE, JP, KR]  # with five offices, every retry fell on the first
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}}
ledgers: {west: {offices: [PL, EM, MT, GB, EE]}, east: {offices: [JP, KR], consensus: hub}}
links: [{id: bridge, between: [west, east], proof: hash-lock, expires: 5 s}]
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: expel, propose: {at_office: EM, decision: expel-office, office: PL}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes, EE: yes}}}
  - {id: out, at: 8 s, move: {right: mark, at_office: EM, to_office: JP}}
faults: [{at: 7 s, for: 15 s, ledger: east, crash: all}]
expect: [{id: title-is-back, outcome: {step: out, is: refused}}]
