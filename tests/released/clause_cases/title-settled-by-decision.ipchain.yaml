ipchain: 1
title: A correction follows two decisions that return the title to the assignee
law: 2027-04
calendar: 2026-01-13
consensus: hub
offices: [AU]
parties:
  ann: {name: Ann (invented), home: AU}
  bob: {name: Bob (invented), home: AU}
  cleo: {name: Cleo (invented), home: AU}
steps:
  - register: {right: nova, at_office: AU, owner: ann, kind: design}
  - id: first
    challenge: {right: nova, at_office: AU, by: bob, ground: title}
  - assign: {right: nova, at_office: AU, from: ann, to: bob}
  - id: second
    challenge: {right: nova, at_office: AU, by: ann, ground: title}
  - decide: {right: nova, at_office: AU, upheld: yes, challenge: second}
  - decide: {right: nova, at_office: AU, upheld: yes, challenge: first}
  - correct: {right: nova, at_office: AU, owner: cleo}
ask: {owner: nova}
