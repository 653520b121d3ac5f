ipchain: 1
title: Is KIPO admitted?
duration: 10 s
offices: [EM, JP, US, KR]
consensus: {protocol: raft, validators: [EM, JP, US], first_leader: US}
steps:
  - {id: admission, at: 2 s, propose: {at_office: EM, decision: admit-office, office: KR, voting_period: 5 s}}
  - vote: {proposal: admission, ballots: {EM: yes, JP: yes}}
ask: {decision: admission}
