ipchain: 1
title: Which majority suspends an office?
duration: 10 s
offices: [EM, JP, SG]
consensus: hub
variants:
  governance: {lax: {quota: 2/3}, strict: {quota: 100 %, quota_of: all}}
compare:
  axes: {governance: [lax, strict]}
  labels: {governance: {lax: two thirds, strict: unanimity}}
  seeds: 1-2
  metrics: [decision_time]
measure: {bootstrap: 100}
steps:
  - {id: motion, at: 1 s, propose: {at_office: EM, decision: suspend-office, office: SG, voting_period: 5 s}}
  - vote: {proposal: motion, ballots: {EM: yes, JP: yes, SG: no}}
ask: [{decision: motion}, {outcome: motion}]
