ipchain: 1
title: The secret of a short hash lock goes to an expelled office
duration: 30 s
offices: [EM, MT, GB, EE, JP, KR]
network: {delay: 10 ms}
parties: {ann: {name: Ann, home: EM}}
ledgers: {west: {offices: [EM, MT, GB, EE]}, east: {offices: [JP, KR], consensus: hub}}
links: [{id: bridge, between: [west, east], proof: hash-lock, expires: 4 s}]
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: expel, propose: {at_office: EM, decision: expel-office, office: EE}}
  - {vote: {proposal: expel, ballots: {EM: yes, MT: yes, GB: yes}}}
  - {id: out, at: 8 s, move: {right: mark, at_office: EM, to_office: JP}}
expect: [{id: title-has-moved, outcome: {step: out, is: committed}}]
