# To change this scenario: ipchain scenarios copy goods-at-customs
ipchain: 1
title: Does the Swiss office, asked by customs, accept a certificate for goods whose mark has been cancelled?
description: >
  A batch of lamps passes from the carrier to the importer, with a certificate under a German mark.
  Customs asks its own office, which verifies that the certificate is genuine and that it is still current.
  Everything here is simulated and has no legal effect.
tags: [trade-mark, certificate]
calendar: 2026-01-13
duration: 1 min

offices: [DE, GB, CH]
parties:
  lumen: {name: Lumen Lamps (invented), home: DE}
  umbra: {name: Umbra Shades (invented), home: DE}
  carrier: {name: Rhine Freight (invented), home: DE}
  importer: {name: Alpine Imports (invented), home: CH}

steps:
  - at: 5 s
    label: Lumen files its mark
    register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [11]}
  - {id: shipped, label: Lumen ships a batch, certify: {right: nova, at_office: DE, goods: batch-7, to: carrier}}
  - id: delivered
    label: The carrier hands it to the importer
    certify: {right: nova, at_office: DE, goods: batch-7, from: carrier, to: importer}
  - id: copied-papers
    at: 15 s
    label: Other goods arrive with a copy of the carrier's certificate
    verify: {certificate_of: shipped, at_office: CH}
  - {id: first-check, label: The importer presents its certificate, verify: {certificate_of: delivered, at_office: CH}}
  - {label: Umbra opposes the mark, oppose: {right: nova, at_office: DE, by: umbra}}
  - {id: a-year, at: 20 s, label: A year passes, jump: 1 year}
  - {id: cancellation, label: DPMA cancels the mark, decide: {right: nova, at_office: DE, upheld: yes}}
  - {id: customs-check, at: 30 s, label: Customs checks the batch again, verify: {certificate_of: delivered, at_office: CH}}

expect:
  - id: used-once
    outcome: {step: copied-papers, is: outdated, because: goods-handed-on}
    workstream: use-cases
    why: A batch has one holder at a time
  - {id: accepted-at-first, outcome: {step: first-check, is: valid}, workstream: use-cases}
  - {id: mark-is-cancelled, at_end: {right: nova, status: cancelled, at_offices: [DE]}, workstream: regulation}
  - id: no-longer-true
    outcome: {step: customs-check, is: outdated, because: right-ended}
    workstream: use-cases
    why: A certificate is current only while its right is in force
  - {id: nothing-lost, always: durability, workstream: regulation}
ask:
  outcome: customs-check
  but_for: [cancellation, central=DE]
