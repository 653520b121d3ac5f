ipchain: 1
title: Does the part of an international registration that is sold for one member become a registration of its own?
description: |
  In law: yes. The buyer holds the Swiss part, the seller keeps the rest, and each part is renewed by itself.
  Source: Madrid Regulations Rule 27(2)
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [IB, DE, CH, GB]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [IB, CH, GB]}
  - jump: 735 days  # Tuesday 2028-03-14
  - id: sale
    assign: {right: nova, at_office: IB, from: alder, to: birch, territory: [CH]}
  - jump: 2884 days  # Tuesday 2036-02-05
  - id: renewal
    renew: {right: nova, at_office: IB}
  - jump: 364 days  # Tuesday 2037-02-03
expect:
  - outcome: {step: sale, is: committed}
  - at_end: {right: nova, owner: alder, status: registered, at_offices: [GB]}
  - at_end: {right: nova/2, owner: birch, status: expired, at_offices: [CH]}
ask: {owner: nova}
