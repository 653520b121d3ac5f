ipchain: 1
title: Does a German trade secret exclude somebody who finds the same later?
description: |
  In law: no. Both hold a secret, and each can license its own.
  Source: GeschGehG ss. 2 no. 2, 3(1) no. 1, 3(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: first, kind: secret, at_office: DE, owner: ada, words: Glaze}
  - jump: 365 days  # Wednesday 2027-01-13
  - register: {right: second, kind: secret, at_office: DE, owner: umbra, words: Glaze}
  - id: licence
    license: {right: second, at_office: DE, from: umbra, to: lumen, territory: [DE]}
expect:
  - outcome: {step: licence, is: committed}
  - at_end: {right: first, status: in-force}
  - at_end: {right: second, status: in-force}
