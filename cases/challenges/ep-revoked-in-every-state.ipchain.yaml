ipchain: 1
title: Does a revocation in opposition end a European patent in every state?
description: |
  In law: it is void from the outset in every state, and no fee can be paid.
  Source: EPC Art. 68, 99(2), 101
consensus: hub
offices: [EP, DE, FR, GB]
parties: [Alder, Umbra]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Alder}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, id: validation, extend: {right: pump, at_office: EP, to: [DE, FR, GB]}}
  - {at: 2030-01-15, id: attack, oppose: {right: pump, at_office: EP, by: Umbra}}
  - {at: 2030-02-12, pay: {right: pump, at_office: DE, for: annual-fee}}
  - {at: 2031-02-12, pay: {right: pump, at_office: DE, for: annual-fee}}
  - {at: 2031-06-03, decide: {challenge: attack, at_office: EP, upheld: yes}}
  - {at: 2032-02-10, id: fee, pay: {right: pump, at_office: DE, for: annual-fee}}
  - {at: 2032-03-01, query: {right: pump, at_office: EP}}
expect:
  - at_end: {right: pump, at_offices: [DE, FR, GB], status: ceased}
  - outcome: {step: fee, is: refused}
  - always: due-dates
ask:
  - status: {right: pump, at_office: DE}
  - status: {right: pump, at_office: FR}
  - status: {right: pump, at_office: GB}
