ipchain: 1
title: Can a German patent be attacked as invalid while it can still be opposed?
description: |
  In law: the action is not admitted until no opposition is possible or pending.
  Source: PatG s. 81(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: DE}
  - jump: 139 days  # Monday 2026-06-01
  - id: early
    challenge: {right: drill, at_office: DE, by: borealis, ground: invalidity}
  - jump: 183 days  # Tuesday 2026-12-01
  - id: attack
    challenge: {right: drill, at_office: DE, by: umbra, ground: invalidity}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: attack, is: pending}
