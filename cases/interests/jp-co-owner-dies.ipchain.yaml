ipchain: 1
title: Must the other co-owner of a Japanese patent consent when a share is inherited?
description: |
  In law: no. Consent is required to assign or pledge a share, and a succession is neither.
  Source: Patent Act Arts. 73(1), 98(1)(i)
calendar: 2026-01-13
offices: [JP]
parties:
  alder: {name: Alder, home: JP}
  birch: {name: Birch, home: JP}
  cedar: {name: Cedar, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: alder, words: Drill}
  - assign: {right: drill, at_office: JP, from: alder, to: birch, share: 50 %}
  - jump: 2029-06-05
  - id: heir
    assign: {right: drill, at_office: JP, from: alder, to: cedar, share: 50 %, inherited: yes, signed: 2029-03-06}
expect:
  - outcome: {step: heir, is: committed}
  - legal_effect: {of: heir, in: [JP], gap_days: {JP: 0}}
ask:
  - legal_effect: heir
