ipchain: 1
title: Two offices take days to record one licence
offices: {EM: {}, JP: {recordal_time: 20 days}, US: {recordal_time: 2 days}}
recordal: forwarded
parties:
  ann: {name: Ann (invented), home: US}
  bob: {name: Bob (invented), home: JP}
steps:
  - {id: filing, at: 2026-01-12, register: {right: mark, kind: trade-mark, at_office: US, owner: ann}}
  - {id: abroad, at: 2026-01-13, extend: {right: mark, at_office: US, to: [JP]}}
  - {id: licence, at: 2027-09-07, license: {right: mark, at_office: US, from: ann, to: bob, territory: [US, JP]}}
  - {id: proof, at: 2027-10-05, certify: {right: mark, at_office: JP}}
ask: {legal_effect: licence}
expect:
  - {id: forwarded, outcome: {step: licence-at-JP, is: committed}}
