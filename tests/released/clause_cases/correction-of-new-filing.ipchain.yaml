ipchain: 1
title: A new filing is corrected at an office that decided on the title of the earlier one
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob, Cy]
registers: separate
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - challenge: {right: nova, at_office: JP, by: Bob, ground: title}
  - decide: {right: nova, at_office: JP, upheld: yes}
  - surrender: {right: nova, at_office: JP}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 1 year
  - id: correction
    correct: {right: nova, at_office: JP, owner: Cy}
ask: {outcome: correction}
