ipchain: 1
title: A decision is received before its challenge
law: 2027-04
calendar: 2026-01-13
consensus: hub
offices: [IB]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
  cleo: {name: Cleo (invented), home: DE}
steps:
  - register: {right: nova, at_office: IB, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - license: {right: nova, at_office: IB, from: ann, to: bob, territory: [IB], royalty: {amount: 1000 EUR, every: 1 month}}
  - jump: 2036-02-01
  - renew: {right: nova, at_office: IB}
  - challenge: {right: nova, at_office: IB, by: cleo, ground: invalidity}
  - received_on: 2036-01-27
    decide: {right: nova, at_office: IB, upheld: yes}
ask: {owed: {by: bob}}
