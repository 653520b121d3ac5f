ipchain: 1
title: A sale is recorded late, after the mark was sold back
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, signed: 2029-01-02}
  - jump: 1 month
  - assign: {right: nova, at_office: GB, from: Bob, to: Ann, signed: 2029-02-01}
  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, signed: 2029-01-02}
ask: {owner: nova}
