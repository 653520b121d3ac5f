ipchain: 1
title: An office follows a correction of a sale that it has entered under another contract
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob, Cy, Dan]
registers: cross-checked
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, share: 25 %, contract: one}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 25 %, contract: two}
  - correct: {right: nova, at_office: GB, owner: Cy, in_place_of: Bob}
  - correct: {right: nova, at_office: GB, owner: Dan, in_place_of: Ann}
  - id: correction
    correct: {right: nova, at_office: JP, owner: Cy, in_place_of: Ann}
ask: {outcome: correction}
