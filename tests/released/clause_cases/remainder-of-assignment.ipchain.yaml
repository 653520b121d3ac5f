ipchain: 1
title: An earlier contract takes half of a mark that was assigned in full
law: 2027-04
calendar: 2026-01-13
consensus: hub
offices: [DE]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
  cleo: {name: Cleo (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - jump: 2027-09-07
  - assign: {right: nova, at_office: DE, from: ann, to: bob}
  - assign: {right: nova, at_office: DE, from: ann, to: cleo, share: 1/2, signed: 2027-08-03}
ask: {owner: nova}
