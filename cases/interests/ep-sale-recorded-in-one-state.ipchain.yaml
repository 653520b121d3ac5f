ipchain: 1
title: Where does the sale of a European patent bind third parties if only the United Kingdom records it?
description: |
  In law: there, and in Germany by contract, but not in France. The EPO no longer records it.
  Source: EPC Art. 2(2), Rule 85; Patents Act 1977 s. 33; PatG § 15; CPI Art. L. 613-9
consensus: hub
offices: [EP, DE, FR, GB]
parties: [Alder, Birch]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Alder}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, id: validation, extend: {right: pump, at_office: EP, to: [DE, FR, GB]}}
  - {at: 2031-05-06, id: sale, assign: {right: pump, at_office: GB, from: Alder, to: Birch}}
  - {at: 2031-05-20, id: at-epo, record: {right: pump, at_office: EP}}
  - {at: 2031-09-01, query: {right: pump, at_office: EP}}
expect:
  - legal_effect: {of: sale, in: [GB, DE], not_in: [FR]}
  - outcome: {step: at-epo, is: refused, because: recordal-too-late}
  - at_end: {right: pump, at_offices: [DE, GB], owner_in_law: Birch}
  - always: due-dates
ask:
  - legal_effect: {of: sale}
  - owner: pump
