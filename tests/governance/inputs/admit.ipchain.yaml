ipchain: 1
title: Korea is admitted and files
offices: [EM, GB, JP, US]
consensus: pbft
parties: [Min]
steps:
  - {id: join, propose: {at_office: JP, decision: admit-office, office: KR}}
  - vote: {proposal: join, ballots: {EM: yes, GB: yes, JP: yes, US: abstain}}
  - register: {right: hana, kind: trade-mark, at_office: KR, owner: Min}
    expect: committed
expect:
  - decision: {proposal: join, is: adopted}
  - agreement
