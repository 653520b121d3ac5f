# To change this scenario: ipchain scenarios copy licence-before-the-sale
ipchain: 1
title: Does a licence on the shared ledger bind the assignee of an EU mark?
description: >
  A licence for the United Kingdom and the EU is recorded at UKIPO, and is in every office's copy of the
  ledger. The licensee relies on that. The mark is then assigned to a party without notice of the licence,
  and the licensee requests recordal at EUIPO too late. Everything here is simulated and has no legal effect.
tags: [trade-mark, licence, transfer, legal-effect]
calendar: 2026-01-13
duration: 1 min

offices: [GB, EM, DE]
parties:
  lumen: {name: Lumen Works (invented), home: GB}
  umbra: {name: Umbra Systems (invented), home: GB}
  borealis: {name: Borealis Trading (invented), home: DE}

steps:
  - at: 5 s
    label: Lumen files NOVA at UKIPO
    register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - {label: NOVA is extended to the European Union, extend: {right: nova, at_office: GB, to: [EM]}}
  - {label: A year passes, jump: 1 year}
  - id: licence
    label: Lumen licenses NOVA to Umbra for both territories, through UKIPO
    license: {right: nova, at_office: GB, from: lumen, to: umbra, territory: [GB, EM]}
  - {label: Three months pass, jump: 3 months}
  - id: sale
    label: EUIPO records the assignment of the mark to Borealis
    assign: {right: nova, at_office: EM, from: lumen, to: borealis}
  - id: too-late
    label: Umbra asks EUIPO to record its earlier licence from Lumen
    license: {right: nova, at_office: EM, from: lumen, to: umbra, territory: [EM], signed: 2027-01-13}

expect:
  - {id: on-the-ledger, at_end: {right: nova, owner: borealis, licensees: [umbra]}, workstream: use-cases}
  - id: not-against-the-buyer
    legal_effect: {of: licence, in: [GB], not_in: [EM]}
    workstream: regulation
    why: A licence of an EU mark binds an assignee without notice only from recordal at EUIPO (EUTMR Art. 27(1))
  - id: the-seller-grants-nothing
    outcome: {step: too-late, is: refused, because: not-owner}
    workstream: regulation
    why: Only the new owner could have the licence recorded now
  - {id: the-sale-counts, legal_effect: {of: sale, in: [EM]}, workstream: regulation}
  - {id: one-owner, always: one-owner, workstream: regulation}
ask:
  legal_effect: {of: licence, at_office: EM}
  but_for: [licence.at_office=EM, central=EM]
