ipchain: 1
title: One co-owner earns a royalty where the rule on sharing it is missing
law: 2027-03
calendar: 2026-01-13
consensus: hub
offices: [DE]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
  cleo: {name: Cleo (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - assign: {right: nova, at_office: DE, from: ann, to: bob, share: 1/2}
  - license: {right: nova, at_office: DE, from: ann, to: cleo, consent: [bob], territory: [DE],
      royalty: {amount: 1000 EUR, every: 1 month}}
  - jump: 2026-03-17
ask: {owed: {by: cleo}}
