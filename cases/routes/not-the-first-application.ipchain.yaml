ipchain: 1
title: Can a European application claim the second of two US applications for the same invention?
description: |
  In law: no. The earlier one was still pending, so the later is not the first application.
  Source: Paris Convention Art. 4C(2), (4); EPC Art. 87(1), (4)
calendar: 2004-01-13  # Tuesday
consensus: hub
offices: [EP, US]
parties:
  alder: {name: Alder, home: US}
steps:
  - register: {right: tablet-one, kind: patent, at_office: US, owner: alder, words: Tablet}
  - jump: 192 days  # Friday 2004-07-23
  - register: {right: tablet-two, kind: patent, at_office: US, owner: alder, words: Tablet}
  - jump: 208 days  # Wednesday 2005-02-16
  - register: {right: tablet-ep, kind: patent, at_office: EP, owner: alder, words: Tablet, priority_of: tablet-two}
expect:
  - priority_date: {right: tablet-ep, day: 2005-02-16}
