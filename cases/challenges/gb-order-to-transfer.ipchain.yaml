ipchain: 1
title: Can a court transfer a share in a UK mark without the co-owner's consent?
description: |
  In law: an order that transfers the mark is entered in the register. The duty to ask for consent binds the co-owner,
  not the court.
  Source: Trade Marks Act 1994 ss. 23(4), 25(2)(e)
calendar: 2026-01-13  # Tuesday
offices: {GB: {}, QP: {name: Court, near: GB, role: court}}
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
  umbra: {name: Umbra, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: nova, at_office: GB, from: lumen, to: borealis, share: 1/2}
  - id: sale
    assign: {right: nova, at_office: GB, from: lumen, to: umbra, share: 1/2}
  - id: order
    assign: {right: nova, at_office: QP, from: lumen, to: umbra, share: 1/2, ordered: yes}
expect:
  - outcome: {step: order, is: committed}
  - outcome: {step: sale, is: refused, because: consent-missing}
