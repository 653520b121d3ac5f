ipchain: 1
title: A British court orders a transfer from a buyer whom JPO has not recorded
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: {GB: {}, JP: {}, QP: {name: Court, role: court, near: GB}}
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob}
  - jump: 2 months
  - assign: {right: nova, at_office: QP, from: Bob, to: Cy, ordered: yes}
ask: {owner: nova}
