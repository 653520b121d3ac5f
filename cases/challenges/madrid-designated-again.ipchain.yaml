ipchain: 1
title: Can a country be designated again after the obstacle there has gone?
description: |
  In law: a later request extends the registration from the day on which it is recorded.
  Source: Madrid Protocol Art. 3ter(2)
calendar: 2026-01-13  # Tuesday
offices: [JP, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: old, kind: trade-mark, at_office: JP, owner: borealis, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - id: first
    extend: {right: nova, at_office: DE, to: [JP]}
  - jump: 356 days  # Monday 2027-03-01
  - surrender: {right: old, at_office: JP}
  - jump: 458 days  # Thursday 2028-06-01
  - id: again
    extend: {right: nova, at_office: DE, to: [JP]}
expect:
  - outcome: {step: first, is: refused}
  - {id: designated-again, outcome: {step: again, is: accepted}}
  - priority_date: {right: nova, at_office: JP, day: 2028-06-01}
ask: {outcome: again}
