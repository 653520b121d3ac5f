ipchain: 1
title: A linked ledger takes over a restored priority, although it already holds the filing without it
law: 2027-02
calendar: 2026-01-15
duration: 1 min
offices: [EP, GB, CH, NO]
ledgers:
  west: {offices: [EP, GB], consensus: hub}
  east: {offices: [CH, NO], consensus: hub}
links:
  - {id: bridge, between: [west, east]}
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - {at: 3 s, register: {right: first, kind: patent, at_office: EP, owner: ann}}
  - {at: 10 s, jump: 2027-02-01}
  - register: {right: late, kind: patent, at_office: GB, owner: ann, priority_of: first}
  - extend: {right: late, at_office: GB, to: [CH]}
  - {id: restoration, at: 30 s, restore: {right: late, at_office: GB}}
expect:
  - {id: restored, outcome: {step: restoration, is: final}}
