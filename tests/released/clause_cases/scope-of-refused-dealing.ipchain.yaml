ipchain: 1
title: An earlier contract for France alone is refused
law: 2027-04
calendar: 2026-01-13
offices: [DE, FR]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
  cleo: {name: Cleo (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: DE, to: [FR], route: direct}
  - jump: 2027-09-07
  - assign: {right: nova, at_office: DE, from: ann, to: bob}
  - assign: {right: nova, at_office: FR, from: ann, to: cleo, territory: [FR], signed: 2027-08-03}
ask: {owner: nova}
