ipchain: 1
title: An international design is renewed with its first filing after the longest term of its only designation
law: 2027-02
calendar: 2026-01-13
offices: [DE, SG, CH]
consensus: hub
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - register: {right: lamp, kind: design, at_office: DE, owner: ann}
  - extend: {right: lamp, at_office: DE, to: [SG]}
  - jump: 2031-01-06
  - renew: {right: lamp, at_office: DE}
  - jump: 2036-01-07
  - renew: {right: lamp, at_office: DE}
  - jump: 2041-01-07
  - renew: {right: lamp, at_office: DE}
  - jump: 2042-06-02
  - {id: later-designation, extend: {right: lamp, at_office: DE, to: [CH]}}
expect:
  - {id: still-extensible, outcome: {step: later-designation, is: accepted}}
