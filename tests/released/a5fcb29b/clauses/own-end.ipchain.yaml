ipchain: 1
title: The invalidation of a design at one office does not stop the royalty for another
law: 2027-02
calendar: 2026-01-13
offices: [FR, GB]
consensus: hub
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
steps:
  - register: {right: cup, kind: design, at_office: GB, owner: ann}
  - extend: {right: cup, at_office: GB, to: [FR], route: direct}
  - license: {right: cup, at_office: GB, from: ann, to: bob, territory: [GB, FR], royalty: {amount: 9 USD, every: 1 year}}
  - challenge: {right: cup, at_office: GB, by: bob, ground: invalidity}
  - decide: {right: cup, at_office: GB, upheld: yes}
  - jump: 7 years  # the French part expired after five
  - {id: arrears, pay: {right: cup, at_office: GB, by: bob, for: royalty}}
expect:
  - {id: arrears-were-owed, outcome: {step: arrears, is: final}}
