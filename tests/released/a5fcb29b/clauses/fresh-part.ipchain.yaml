ipchain: 1
title: An opposition to a surrendered part does not pass to a division that designates the office again
law: 2027-02
calendar: 2026-01-13
offices: [CA, KR]
consensus: hub
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CA, owner: ann, nice_classes: [9, 42]}
  - extend: {right: nova, at_office: CA, to: [KR]}
  - oppose: {right: nova, at_office: KR, by: bob}
  - surrender: {right: nova, at_office: KR}
  - assign: {right: nova, at_office: CA, from: ann, to: bob, part_of: [9]}
  - extend: {right: nova/2, at_office: CA, to: [KR], route: direct}
  - {id: decision, decide: {right: nova/2, at_office: KR, upheld: no}}
expect:
  - {id: nothing-to-decide, outcome: {step: decision, is: refused}}
