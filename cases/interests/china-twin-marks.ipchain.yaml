ipchain: 1
title: May one of two equal Chinese marks be sold alone?
description: |
  In law: equal marks for the same goods move together. The office asks for the other mark too; without it the request
  counts as abandoned.
  Source: Trademark Law of China (2019) Art. 42; Trademark Regulations Art. 31
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: nova-2, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 139 days  # Monday 2026-06-01
  - id: sale
    assign: {right: nova, at_office: CN, from: lumen, to: borealis}
expect:
  - outcome: {step: sale, is: refused, because: must-move-together}
  - at_end: {right: nova, owner: lumen}
