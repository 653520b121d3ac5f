# To change this scenario: ipchain scenarios copy two-exclusive-licences
ipchain: 1
title: Does an exclusive licence bind third parties in Switzerland if the Swiss ledger already has another?
description: >
  A mark is protected in the European Union and in Switzerland, whose offices use different
  ledgers. Each receives an exclusive licence for Switzerland at the same moment, and neither
  knows of the other yet. One central database accepts both too, but flags the conflict at
  once. The consortia are invented. Everything here is simulated and has no legal effect.
tags: [several-ledgers, licence, conflict]
calendar: 2026-01-13
duration: 2 min

offices: [EM, DE, FR, IT, CH, GB, NO, MA]
parties:
  firn: {name: Firn Outdoor (invented), home: EM}
  umbra: {name: Umbra Stores (invented), home: DE}
  vesta: {name: Vesta Trading (invented), home: CH}

ledgers:
  union: {offices: [EM, DE, FR, IT], consensus: raft}
  others: {offices: [CH, GB, NO, MA], consensus: raft}
links:
  - {id: bridge, between: [union, others]}

steps:
  - at: 5 s
    label: Firn files its mark at EUIPO
    register: {right: firn, kind: trade-mark, at_office: EM, owner: firn, words: FIRN, nice_classes: [25]}
  - {id: extension, label: It is extended to Switzerland, extend: {right: firn, at_office: EM, to: [CH]}}
  - {at: 30 s, label: Half a year passes, jump: 6 months}
  - id: at-euipo
    at: 40 s
    label: Firn licenses the mark exclusively to Umbra, through EUIPO
    license: {right: firn, at_office: EM, from: firn, to: umbra, territory: [EM, CH], exclusive: yes}
  - id: in-switzerland
    at: 40 s
    label: Firn licenses the mark exclusively to Vesta, through the Swiss office
    license: {right: firn, at_office: CH, from: firn, to: vesta, territory: [CH], exclusive: yes}
  - id: shown
    at: 1 min
    label: The Swiss office is asked to recognise Umbra's licence
    recognise: {entry_of: at-euipo, at_office: CH}

expect:
  - {id: one-is-entered, outcome: {step: at-euipo, is: committed}, workstream: use-cases}
  - {id: so-is-the-other, outcome: {step: in-switzerland, is: committed}, workstream: use-cases}
  - id: switzerland-keeps-its-own
    outcome: {step: shown, is: refused, because: exclusive-conflict}
    workstream: regulation
    why: An exclusive licence in the Swiss register bars a conflicting one (Swiss TmPO Art. 29(3))
  - id: one-licence-too-many
    limit: {metric: legal_gap, exactly: 1}
    workstream: regulation
    why: The other ledger still shows a licence for Switzerland that was refused there
  - {id: one-title, always: one-title, workstream: regulation}
ask:
  legal_effect: {of: at-euipo, at_office: CH}
  but_for: [in-switzerland]
