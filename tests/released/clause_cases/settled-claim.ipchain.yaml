ipchain: 1
title: A court orders a transfer from the buyer whose rival has the better claim
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: {DE: {}, QP: {name: Court, role: court, near: DE}}
parties: [Ann, Bob, Cy, Dan]
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: Ann, nice_classes: [9]}
  - jump: 2028-04-03
  - assign: {right: nova, at_office: DE, from: Ann, to: Cy}
  - jump: 30 days
  - id: claim
    assign: {right: nova, at_office: DE, from: Ann, to: Bob, signed: 2028-03-01}
  - assign: {right: nova, at_office: QP, from: Cy, to: Dan, ordered: yes}
ask: {legal_effect: claim}
