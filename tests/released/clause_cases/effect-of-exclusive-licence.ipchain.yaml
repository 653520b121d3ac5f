ipchain: 1
title: An exclusive licence for Japan is recorded only in Germany
law: 2027-03
calendar: 2026-01-13
offices: [DE, JP]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: DE, to: [JP], route: direct}
  - jump: 2027-09-07
  - id: licence
    license: {right: nova, at_office: DE, from: ann, to: bob, territory: [JP], exclusive: yes}
ask: {legal_effect: licence}
