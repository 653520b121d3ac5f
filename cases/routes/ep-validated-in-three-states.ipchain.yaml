ipchain: 1
title: Is a European patent in force in the states in which it is validated?
description: |
  In law: it is in force in each from the grant, with no national examination or opposition.
  Source: EPC Art. 2(2), 64(1), 99
consensus: hub
offices: [EP, DE, FR, GB]
parties: [Alder, Umbra]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Alder}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, id: validation, extend: {right: pump, at_office: EP, to: [DE, FR, GB]}}
  - {at: 2029-08-01, id: national-opposition, oppose: {right: pump, at_office: DE, by: Umbra}}
  - {at: 2029-11-01, query: {right: pump, at_office: EP}}
expect:
  - outcome: {step: validation, is: accepted}
  - outcome: {step: national-opposition, is: refused}
  - at_end: {right: pump, at_offices: [DE, FR, GB], status: in-force, owner_in_law: Alder}
  - legal_effect: {of: validation, in: [DE, FR, GB]}
  - always: due-dates
ask:
  - status: {right: pump, at_office: DE}
  - status: {right: pump, at_office: FR}
  - status: {right: pump, at_office: GB}
