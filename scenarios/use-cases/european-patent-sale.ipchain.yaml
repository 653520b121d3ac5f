# To change this scenario: ipchain scenarios copy european-patent-sale
ipchain: 1
title: Where and from when is the buyer of a European patent protected?
description: >
  A European patent is validated in five states, and later assigned by one contract. The EPO's
  register has closed by then, so each state must record the assignment. The buyer has it recorded
  in three of them, months apart. Everything here is simulated and has no legal effect.
tags: [patent, transfer]

offices: [EP, DE, FR, GB, IT, LT]
parties:
  alder: {name: Alder Pumps (invented), home: DE}
  birch: {name: Birch Hydraulics (invented), home: GB}

steps:
  - at: 2026-02-10
    label: Alder files a European patent application
    register: {right: pump, kind: patent, at_office: EP, owner: alder}
  - {at: 2029-06-06, label: The EPO grants the patent, grant: {right: pump, at_office: EP}}
  - at: 2029-07-10
    id: validation
    label: The patent is validated in five states
    extend: {right: pump, at_office: EP, to: [DE, FR, GB, IT, LT]}
  - at: 2031-05-06
    id: sale
    label: Alder assigns the patent to Birch, and UKIPO records it
    assign: {right: pump, at_office: GB, from: alder, to: birch}
  - {at: 2031-05-20, id: at-epo, label: Birch asks the EPO to record it, record: {right: pump, at_office: EP}}
  - {at: 2031-07-15, label: France records the assignment, record: {right: pump, at_office: FR}}
  - {at: 2031-11-04, label: Lithuania records the assignment, record: {right: pump, at_office: LT}}
  - {at: 2032-01-15, label: Birch searches the Italian register, query: {right: pump, at_office: IT}}

expect:
  - {id: validated, outcome: {step: validation, is: accepted}, workstream: use-cases}
  - id: epo-has-closed
    outcome: {step: at-epo, is: refused, because: recordal-too-late}
    workstream: regulation
    why: The EPO records an assignment only until the end of opposition
  - id: protected-in-four
    legal_effect: {of: sale, in: [DE, FR, GB, LT], not_in: [IT]}
    workstream: regulation
    why: Only in Germany does the contract alone bind third parties
  - {id: buyer-owns-it, at_end: {right: pump, at_offices: [DE, FR, GB, IT, LT], owner_in_law: birch}, workstream: regulation}
  - {id: one-owner, always: one-owner, workstream: regulation}
ask:
  legal_effect: sale
  but_for: [registers=separate, central=EP]
