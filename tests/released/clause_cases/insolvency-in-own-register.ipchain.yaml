ipchain: 1
title: A debtor sells abroad after the register of its insolvency has recorded a buyer
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, IB]
parties: [Ann, Bob, Cy]
registers: cross-checked
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [IB], route: direct}
  - jump: 2 years
  - insolvency: {right: nova, at_office: GB, of: Ann, administrator: Bob}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob}
  - id: sale
    assign: {right: nova, at_office: IB, from: Ann, to: Cy}
ask: {outcome: sale}
