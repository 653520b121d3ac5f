ipchain: 1
title: A German designation is assigned at the German office instead of WIPO
law: 2027-03
calendar: 2026-01-13
offices: [GB, IB, DE]
parties:
  ann: {name: Ann (invented), home: GB}
  bob: {name: Bob (invented), home: GB}
steps:
  - register: {right: nova, at_office: GB, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: GB, to: [IB, DE], route: madrid}
  - jump: 2027-09-07
  - assign: {right: nova, at_office: DE, from: ann, to: bob}
ask: {owner: nova}
