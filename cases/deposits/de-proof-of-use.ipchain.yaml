ipchain: 1
title: Does use that was proved by a deposit save a German mark?
description: |
  In law: yes, if it falls into the five years before the request. The model takes the proof as genuine.
  Source: MarkenG s. 49(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1235 days  # Friday 2029-06-01
  - deposit: {right: nova, at_office: DE, by: lumen, kind: proof-of-use, text: Invoice 17.}
  - jump: 700 days  # Friday 2031-05-02
  - id: attack
    challenge: {right: nova, at_office: DE, by: umbra, ground: non-use}
  - id: decision
    decide: {challenge: attack, at_office: DE, upheld: yes}
expect:
  - at_end: {right: nova, status: registered}
  - outcome: {step: decision, is: refused, because: use-on-record}
