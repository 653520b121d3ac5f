ipchain: 1
title: A refused sale is entered without its date, and then requested with it again
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob]
registers: separate
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - freeze: {right: nova, at_office: GB}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 1/2, signed: 2029-01-02}
  - unfreeze: {right: nova, at_office: GB}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 1/2}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 1/2, signed: 2029-01-02}
ask: {owner: nova}
