ipchain: 1
title: An undated request fits an entered sale and a refused one
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP, EM, CH]
parties: [Ann, Bob]
registers: cross-checked
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: GB, to: [JP, EM, CH], route: direct}
  - jump: 2 years
  - surrender: {right: nova, at_office: JP, part_of: [25]}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, part_of: [25], territory: [GB, JP]}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, part_of: [25]}
  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, part_of: [25]}
  - freeze: {right: nova, at_office: CH}
  - id: request
    assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}
ask: {outcome: request}
