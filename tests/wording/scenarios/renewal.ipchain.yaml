ipchain: 1
title: May an EU mark be renewed nine years early?
calendar: 2026-01-14
offices: [EM]
parties: [Ann]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, nice_classes: [9]}
  - jump: 365 days
  - {id: early, renew: {right: nova, at_office: EM}}
  - jump: 3110 days
  - {id: timely, renew: {right: nova, at_office: EM}}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: timely, is: committed}
