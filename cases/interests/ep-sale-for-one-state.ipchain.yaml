ipchain: 1
title: Who owns a European patent that is sold for France only?
description: |
  In law: the buyer owns the French patent, and the seller keeps the others.
  Source: EPC Art. 2(2); CPI Art. L. 613-8
consensus: hub
offices: [EP, DE, FR, GB]
parties: [Alder, Birch]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Alder}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, id: validation, extend: {right: pump, at_office: EP, to: [DE, FR, GB]}}
  - {at: 2031-05-06, id: sale, assign: {right: pump, at_office: FR, from: Alder, to: Birch, territory: [FR]}}
  - {at: 2031-09-01, query: {right: pump, at_office: EP}}
expect:
  - legal_effect: {of: sale, in: [FR]}
  - at_end: {right: pump/2, at_offices: [FR], status: in-force, owner_in_law: Birch}
  - at_end: {right: pump, at_offices: [DE, GB], status: in-force, owner_in_law: Alder}
  - always: due-dates
ask:
  - owner: {right: pump, at_office: FR}
  - owner: {right: pump, at_office: DE}
