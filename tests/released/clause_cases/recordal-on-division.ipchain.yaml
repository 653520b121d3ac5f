ipchain: 1
title: WIPO records a partial assignment on the division
law: 2027-03
calendar: 2026-01-13
offices: [DE, IB, JP]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: DE, to: [IB, JP], route: madrid}
  - jump: 2027-09-07
  - id: sale
    assign: {right: nova, at_office: DE, from: ann, to: bob, part_of: [9]}
  - jump: 2027-10-05
  - record: {right: nova/2, at_office: IB}
ask: {legal_effect: sale}
