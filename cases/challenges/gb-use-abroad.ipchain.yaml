ipchain: 1
title: Does use in Germany save the UK designation of a mark?
description: |
  In law: the mark must be used in the United Kingdom.
  Source: Trade Marks Act 1994 s. 46(1)(a)
calendar: 2026-01-13  # Tuesday
offices: [GB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [GB]}
  - jump: 1823 days  # Friday 2031-01-10
  - use: {right: nova, at_office: DE}
  - jump: 731 days  # Monday 2033-01-10
  - id: attack
    challenge: {right: nova, at_office: GB, by: umbra, ground: non-use}
  - jump: 142 days  # Wednesday 2033-06-01
  - decide: {challenge: attack, at_office: GB, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [GB]}
  - at_end: {right: nova, status: registered, at_offices: [DE]}
