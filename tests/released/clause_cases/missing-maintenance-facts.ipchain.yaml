ipchain: 1
title: A licensed mark is surrendered where the rule on consent is missing
law: 2027-03
calendar: 2026-01-13
consensus: hub
offices: [BR]
parties:
  ann: {name: Ann (invented), home: BR}
  bob: {name: Bob (invented), home: BR}
steps:
  - register: {right: nova, at_office: BR, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - jump: 2027-09-07
  - license: {right: nova, at_office: BR, from: ann, to: bob, territory: [BR]}
  - surrender: {right: nova, at_office: BR}
ask: {status: nova}
