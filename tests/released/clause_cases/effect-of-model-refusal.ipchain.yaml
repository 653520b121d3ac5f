ipchain: 1
title: A licence is longer than the term of the patent
law: 2027-03
calendar: 2026-01-13
consensus: hub
offices: [GB]
parties:
  ann: {name: Ann (invented), home: GB}
  bob: {name: Bob (invented), home: GB}
steps:
  - register: {right: nova, at_office: GB, owner: ann, kind: patent}
  - grant: {right: nova, at_office: GB}
  - id: licence
    license: {right: nova, at_office: GB, from: ann, to: bob, territory: [GB], term: 30 years}
ask: {legal_effect: licence}
