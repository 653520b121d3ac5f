ipchain: 1
title: Does use save a Singapore mark if it stopped six years ago?
description: |
  In law: a mark is also revoked if its use was suspended for five years, from the day of the request.
  Source: Trade Marks Act 1998 of Singapore s. 22(1)(b), (7)
calendar: 2026-01-13  # Tuesday
offices: [SG]
parties:
  lumen: {name: Lumen, home: SG}
  umbra: {name: Umbra, home: SG}
steps:
  - register: {right: nova, kind: trade-mark, at_office: SG, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 363 days  # Monday 2027-01-11
  - use: {right: nova, at_office: SG}
  - jump: 2191 days  # Monday 2033-01-10
  - id: attack
    challenge: {right: nova, at_office: SG, by: umbra, ground: non-use}
  - jump: 142 days  # Wednesday 2033-06-01
  - decide: {challenge: attack, at_office: SG, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, lost_from: 2033-01-10}
