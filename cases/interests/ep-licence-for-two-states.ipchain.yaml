ipchain: 1
title: Where does a licence of a European patent bind third parties if only France records it?
description: |
  In law: in France, and not in the United Kingdom. The EPO records no licence after the grant.
  Source: CPI Art. L. 613-9; Patents Act 1977 s. 33; EPC Rule 23
consensus: hub
offices: [EP, DE, FR, GB]
parties: [Alder, Cedar]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Alder}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, id: validation, extend: {right: pump, at_office: EP, to: [DE, FR, GB]}}
  - {at: 2030-09-03, id: licence, license: {right: pump, at_office: FR, from: Alder, to: Cedar, territory: [FR, GB]}}
  - {at: 2031-01-15, query: {right: pump, at_office: EP}}
expect:
  - legal_effect: {of: licence, in: [FR], not_in: [GB]}
  - always: due-dates
ask:
  - legal_effect: {of: licence}
