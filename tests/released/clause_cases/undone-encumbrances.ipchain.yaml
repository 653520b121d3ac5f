ipchain: 1
title: The assignment to a licensor is undone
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
  - jump: 2027-09-07
  - assign: {right: nova, at_office: DE, from: ann, to: bob}
  - id: licence
    license: {right: nova, at_office: DE, from: bob, to: cleo, territory: [DE]}
  - challenge: {right: nova, at_office: DE, by: ann, ground: title}
  - decide: {right: nova, at_office: DE, upheld: yes}
ask: {legal_effect: licence}
