ipchain: 1
title: Which ballots count?
duration: 20 s
offices: [EM, GB, JP, KR]
consensus: {protocol: raft, first_leader: EM}
steps:
  - {id: expel, at: 2 s, propose: {at_office: EM, decision: expel-office, office: KR}}
  - vote: {proposal: expel, ballots: {EM: yes}}
  - {at: 5 s, vote: {proposal: expel, ballots: {EM: no, GB: yes, JP: yes}}}
  - {id: suspend, at: 10 s, propose: {at_office: EM, decision: suspend-office, office: JP, voting_period: 4 s}}
  - vote: {proposal: suspend, ballots: {EM: yes, KR: no}}
  - {at: 17 s, vote: {proposal: suspend, ballots: {GB: yes}}}
ask: [{decision: expel}, {decision: suspend}]
