ipchain: 1
title: A fee was received before a patent lapsed, but is entered after it is declared invalid
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [CH]
parties: [Ann, Bob]
dated_by: receipt
steps:
  - jump: 2029-01-04
  - register: {right: nova, kind: patent, at_office: CH, owner: Ann, fees: played}
  - grant: {right: nova, at_office: CH}
  - jump: 2032-08-04
  - challenge: {right: nova, at_office: CH, by: Bob, ground: invalidity}
  - decide: {right: nova, at_office: CH, upheld: yes}
  - id: fee
    received_on: 2032-07-28
    pay: {right: nova, at_office: CH, for: annual-fee}
ask: {outcome: fee}
