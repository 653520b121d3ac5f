ipchain: 1
title: A sub-licence at WIPO rests on a licence that only a designated office has recorded
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, IB, CH]
parties: [Ann, Bob, Cy]
registers: separate
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [IB, CH], route: madrid}
  - jump: 2 years
  - license: {right: nova, at_office: CH, from: Ann, to: Bob, territory: [CH], sublicence: yes}
  - id: sub-licence
    license: {right: nova, at_office: IB, from: Bob, to: Cy, territory: [CH]}
ask: {outcome: sub-licence}
