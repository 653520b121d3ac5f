ipchain: 1
title: Weight not in consensus
offices: {EM: {weight: 3}, GB: {weight: 1}, JP: {weight: 1}, US: {weight: 1}}
parties: [Ann]
consensus: {protocol: tendermint, voting_power: weights}
governance: weighted
steps:
  - {id: equal, propose: {at_office: EM, decision: change-weight, office: EM, weight: 1}}
  - vote: {proposal: equal, ballots: {EM: yes, GB: yes, JP: yes, US: yes}}
  - {at: 15 s, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann}, expect: committed}
faults: [{at: 10 s, crash: EM}]
