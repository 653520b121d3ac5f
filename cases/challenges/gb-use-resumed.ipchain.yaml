ipchain: 1
title: Does use save a UK mark that began only in the seventh year?
description: |
  In law: use that begins after the five years, and more than three months before the request, prevents the
  revocation.
  Source: Trade Marks Act 1994 s. 46(1)(a), (3)
calendar: 2026-01-13  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  umbra: {name: Umbra, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2331 days  # Tuesday 2032-06-01
  - use: {right: nova, at_office: GB}
  - jump: 223 days  # Monday 2033-01-10
  - id: attack
    challenge: {right: nova, at_office: GB, by: umbra, ground: non-use}
  - jump: 142 days  # Wednesday 2033-06-01
  - decide: {challenge: attack, at_office: GB, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, classes: [9]}
