ipchain: 1
title: Two rival sales of unknown rank have one buyer
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, US]
parties: [Ann, Bob]
registers: separate
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [US], route: direct}
  - jump: 2 years
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, signed: 2029-01-02}
  - jump: 5 days
  - assign: {right: nova, at_office: US, from: Ann, to: Bob, signed: 2029-01-08}
  - jump: 1 day
ask: {owner: nova}
