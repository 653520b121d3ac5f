ipchain: 1
title: The basic mark loses a class after the international registration is renounced
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, IB, CH]
parties: [Ann]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: GB, to: [IB, CH], route: madrid}
  - jump: 2 years
  - surrender: {right: nova, at_office: IB}
  - jump: 1 day
  - surrender: {right: nova, at_office: GB, part_of: [9]}
  - id: filing
    register: {right: luna, kind: trade-mark, at_office: CH, owner: Ann, nice_classes: [9], transforms: nova}
ask: {outcome: filing}
