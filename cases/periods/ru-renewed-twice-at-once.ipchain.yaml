ipchain: 1
title: Can a Russian mark be renewed twice in its last year?
description: |
  In law: a renewal is requested in the last year of the term. After the first one, that year is ten years away.
  Source: Civil Code of Russia Art. 1491(2)
calendar: 2026-01-13  # Tuesday
offices: [RU]
parties:
  lumen: {name: Lumen, home: RU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: RU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3426 days  # Friday 2035-06-01
  - id: first
    renew: {right: nova, at_office: RU}
  - id: second
    renew: {right: nova, at_office: RU}
expect:
  - outcome: {step: first, is: committed}
  - outcome: {step: second, is: refused}
