# To change this scenario: ipchain scenarios copy part-of-a-mark
ipchain: 1
title: Can a mark be assigned for class 25 through JPO, after that class has been assigned through EUIPO?
description: >
  A mark covers software, clothing and toys. Its owner assigns it for clothing through EUIPO, and
  that class becomes a separate right. JPO is cut off, still shows all three classes, and receives
  an assignment for clothing and toys to another party. When that is filed again for toys alone,
  toys become a separate right too. Everything here is simulated and has no legal effect.
tags: [trade-mark, transfer, partition]
calendar: 2026-01-13
duration: 2 min

offices: [EM, GB, JP]
parties:
  lumen: {name: Lumen Works (invented), home: EM}
  umbra: {name: Umbra Fashion (invented), home: GB}
  vesta: {name: Vesta Trading (invented), home: JP}

steps:
  - at: 5 s
    label: Lumen files NOVA at EUIPO for classes 9, 25 and 28
    register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9, 25, 28]}
  - {label: NOVA is extended to Japan, extend: {right: nova, at_office: EM, to: [JP]}}
  - {label: A year passes, jump: 1 year}
  - id: clothing
    at: 25 s
    label: Lumen assigns NOVA for class 25 to Umbra through EUIPO
    assign: {right: nova, at_office: EM, from: lumen, to: umbra, part_of: [25]}
  - id: overlap
    at: 35 s
    label: Lumen assigns NOVA for classes 25 and 28 to Vesta through JPO
    assign: {right: nova, at_office: JP, from: lumen, to: vesta, part_of: [25, 28]}
  - id: toys
    label: The assignment to Vesta is filed again, for class 28 alone
    assign: {right: nova, at_office: JP, from: lumen, to: vesta, part_of: [28]}

faults:
  - {id: japan-cut-off, at: 20 s, for: 40 s, label: JPO is cut off, partition: {isolate: JP}}

expect:
  - {id: clothing-is-sold, outcome: {step: clothing, is: committed}, workstream: use-cases}
  - id: no-overlap
    outcome: {step: overlap, is: refused}
    workstream: regulation
    why: Class 25 has left the mark, although the copy at JPO did not show that yet
  - {id: toys-are-sold, outcome: {step: toys, is: committed}, workstream: use-cases}
  - id: software-stays
    at_end: {right: nova, owner: lumen, classes: [9], at_offices: [EM]}
    workstream: regulation
    why: After both splits, each class belongs to exactly one right
  - {id: one-owner, always: one-owner, workstream: regulation}
ask:
  outcome: overlap
  but_for: [clothing, central=EM]
