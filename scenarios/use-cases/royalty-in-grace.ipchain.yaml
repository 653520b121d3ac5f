# To change this scenario: ipchain scenarios copy royalty-in-grace
ipchain: 1
title: What does a licensee owe if it paid royalties during the grace period, and the mark is never renewed?
description: >
  Two licensed German marks reach the end of their terms. Royalties accrue during the grace
  period, and are paid. One mark is renewed late, so its royalty was owed. The other is never
  renewed, and so expired with its term. Everything here is simulated and has no legal effect.
tags: [trade-mark, licence, royalty, renewal]
calendar: 2026-01-13
duration: 1 min

offices: [DE, EM, GB]
parties:
  lumen: {name: Lumen Works (invented), home: DE}
  umbra: {name: Umbra Systems (invented), home: GB}

steps:
  - at: 5 s
    label: Lumen files NOVA at DPMA
    register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - label: Lumen files ORBIT at DPMA
    register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - {label: The last quarter of both terms begins, jump: 9 years 9 months 1 day}
  - label: Umbra takes a licence of NOVA for 1,000 euros a quarter
    license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE],
      royalty: {amount: 1000 EUR, every: 3 months}}
  - label: Umbra takes the same licence of ORBIT
    license: {right: orbit, at_office: DE, from: lumen, to: umbra, territory: [DE],
      royalty: {amount: 1000 EUR, every: 3 months}}
  - {label: Half of the grace period has passed, jump: 6 months}
  - {label: Umbra pays two quarters for NOVA, pay: {right: nova, at_office: DE, by: umbra, for: royalty}}
  - id: paid-in-grace
    label: Umbra pays two quarters for ORBIT
    pay: {right: orbit, at_office: DE, by: umbra, for: royalty}
  - {id: late-renewal, label: Lumen renews NOVA late, renew: {right: nova, at_office: DE}}
  - {label: The grace period ends, jump: 4 months}

expect:
  - {id: the-payment-is-taken, outcome: {step: paid-in-grace, is: committed}, workstream: use-cases}
  - {id: the-renewal-is-taken, outcome: {step: late-renewal, is: committed}, workstream: regulation}
  - {id: the-other-has-ended, at_end: {right: orbit, status: expired}, workstream: regulation}
  - id: one-quarter-too-many
    limit: {metric: charged_after_end, exactly: 1}
    workstream: use-cases
    why: While a mark can still be renewed, nobody knows whether its royalty is owed
  - id: the-renewed-mark-earns-on
    owed: {by: umbra, to: lumen, exactly: 1000 EUR}
    workstream: use-cases
    why: A late renewal leaves no gap in the term
ask:
  owed: {by: umbra, right: orbit}
  but_for: [central=DE]
