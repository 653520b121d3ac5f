ipchain: 1
title: An assignee claims priority before the assignment is recorded
law: 2027-03
calendar: 2026-01-13
consensus: hub
offices: [US, GB]
parties:
  ann: {name: Ann (invented), home: US}
  bob: {name: Bob (invented), home: US}
steps:
  - register: {right: nova, at_office: US, owner: ann, kind: patent}
  - jump: 2026-09-08
  - register: {right: later, at_office: GB, owner: bob, kind: patent, priority_of: nova}
  - jump: 2026-10-06
  - assign: {right: nova, at_office: US, from: ann, to: bob, signed: 2026-08-04}
ask: {ranks_from: later}
