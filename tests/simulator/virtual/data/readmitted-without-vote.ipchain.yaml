ipchain: 1
title: An office that forgot its votes is asked to enter a mark
duration: 6 min
offices: [EM, JP, AU, CA]
consensus: {model: pbft}
parties: {ann: {name: Ann (invented), home: EM}}
load: [{register: {kind: trade-mark}, rate: 12 / min, at_offices: [EM, AU, CA]}]
steps:
  - {id: out, at: 90 s, propose: {at_office: EM, decision: expel-office, office: JP}}
  - {id: b1, vote: {proposal: out, ballots: {EM: yes, AU: yes, CA: yes}}}
  - {id: back, at: 2 min, propose: {at_office: EM, decision: admit-office, office: JP}}
  - {id: b2, vote: {proposal: back, ballots: {EM: yes, AU: yes, CA: yes}}}
  - {id: at-jp, at: 4 min, register: {right: mark-1, kind: trade-mark, at_office: JP, owner: ann}}
faults:
  - {id: one, at: 1 min, for: 10 s, disk: {office: JP, what: unwitnessed}}
  - {id: renewed, at: 105 s, for: 10 s, key: {office: JP, event: lost, role: consensus}}
expect:
  - {id: taken, outcome: {step: at-jp, is: final}, within: 60 s}
