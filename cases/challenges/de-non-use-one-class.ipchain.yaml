ipchain: 1
title: What becomes of a German mark that was used for one of its two classes?
description: |
  In law: five years after it could last be opposed, class 9 is revoked from the day of the request. Class 25 stays.
  Source: MarkenG ss. 49(1), (3), 52(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 1235 days  # Friday 2029-06-01
  - use: {right: nova, at_office: DE, part_of: [25]}
  - jump: 700 days  # Friday 2031-05-02
  - id: attack
    challenge: {right: nova, at_office: DE, by: umbra, ground: non-use}
  - jump: 185 days  # Monday 2031-11-03
  - decide: {challenge: attack, at_office: DE, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, classes: [25], lost_from: 2031-05-02}
