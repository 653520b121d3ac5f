ipchain: 1
title: A mark is pledged to one creditor for two loans
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - jump: 1 year
  - pledge: {right: nova, at_office: GB, from: Ann, to: Bob, contract: first-loan}
  - id: second
    pledge: {right: nova, at_office: GB, from: Ann, to: Bob, contract: second-loan}
ask: {outcome: second}
