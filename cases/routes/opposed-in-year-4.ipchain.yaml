ipchain: 1
title: Do designations fall if an opposition to the basic application begins in year 4 and succeeds in year 6?
description: |
  In law: they fall. The application is published only in year 4, and the opposition begins within the five years.
  Source: Madrid Protocol Art. 6(3)(iii)
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [EM, CH]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 21 days  # Tuesday 2026-02-03
  - extend: {right: nova, at_office: EM, to: [CH]}
  - jump: 2029-04-03
  - advertise: {right: nova, at_office: EM}
  - jump: 2029-06-05
  - id: opp
    oppose: {right: nova, at_office: EM, by: birch}
  - jump: 2031-09-02
  - decide: {challenge: opp, at_office: EM, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [CH]}
  - outcome: {step: opp, is: pending}
