ipchain: 1
title: What happens if a US intent-to-use application is assigned before any use, without the business?
description: |
  In law: the assignment is forbidden, and the registration that follows is void. The model records the sale, and says what it leaves out.
  Source: 15 USC 1060(a)(1) (unverified)
  Not modelled: intent-to-use
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [US]
parties:
  alder: {name: Alder, home: US}
  birch: {name: Birch, home: US}
steps:
  - register: {right: nova, kind: trade-mark, at_office: US, owner: alder, words: NOVA, nice_classes: [9], documents: [intent to use under section 1(b) - no use yet]}
  - jump: 14 days  # Tuesday 2026-01-27
  - id: sale
    assign: {right: nova, at_office: US, from: alder, to: birch}
expect:
  - outcome: {step: sale, is: committed}
