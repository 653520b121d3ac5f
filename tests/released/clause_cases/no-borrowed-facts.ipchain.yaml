ipchain: 1
title: A design is assigned where only the rule for another kind of right is known
law: 2027-03
calendar: 2026-01-13
consensus: hub
offices: [AU]
parties:
  ann: {name: Ann (invented), home: AU}
  bob: {name: Bob (invented), home: AU}
steps:
  - register: {right: nova, at_office: AU, owner: ann, kind: design}
  - jump: 2027-09-07
  - id: sale
    assign: {right: nova, at_office: AU, from: ann, to: bob, signed: 2027-08-03}
ask: {legal_effect: sale}
