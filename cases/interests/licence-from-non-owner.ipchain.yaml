ipchain: 1
title: Does a licence bind third parties in Japan if the licensor bought the patent abroad?
description: |
  In law: not while JPO has not recorded the assignment: until then the licensor has no title in Japan.
  Source: Patent Act Arts. 78(1), 98(1)(i)
offices: [US, JP, CN]
calendar: 2026-01-13
parties:
  alice: {name: Alice, home: US}
  bob: {name: Bob, home: US}
  carol: {name: Carol, home: JP}
steps:
  - register: {right: pump, kind: patent, owner: alice, at_office: US}
  - extend: {right: pump, at_office: US, to: [JP]}
  - id: sale
    assign: {right: pump, from: alice, to: bob, at_office: US}
  - id: licence
    license: {right: pump, from: bob, to: carol, at_office: JP, territory: [JP]}
expect:
  - legal_effect: {of: sale, not_in: [JP]}
  - legal_effect: {of: licence, not_in: [JP]}
  - at_end: {right: pump, at_offices: [JP], owner_in_law: alice}
ask:
  - legal_effect: licence
