ipchain: 1
title: Can one of two owners license a German patent alone?
description: |
  In law: no. The co-owners dispose of the patent only together.
  Source: BGB s. 747, sentence 2
calendar: 2026-01-13
offices: [DE]
parties:
  acacia: {name: Acacia, home: DE}
  baobab: {name: Baobab, home: DE}
  cedar: {name: Cedar, home: DE}
steps:
  - {id: filing, at: 5 s, register: {right: drill, kind: patent, at_office: DE, owner: acacia}}
  - {id: half, assign: {right: drill, at_office: DE, from: acacia, to: baobab, share: 50 %}}
  - {id: licence, license: {right: drill, at_office: DE, from: acacia, to: cedar, territory: [DE]}}
expect:
  - outcome: {step: licence, is: refused, because: consent-missing}
  - legal_effect: {of: licence, not_in: [DE]}
ask:
  - legal_effect: licence
  - owner: drill
