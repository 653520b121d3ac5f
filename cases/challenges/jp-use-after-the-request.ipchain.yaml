ipchain: 1
title: Does use save a Japanese mark if it begins after the request?
description: |
  In law: the three years before the request decide. The mark is lost from the day of the request.
  Source: Trademark Act of Japan Art. 50, read in a summary
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  umbra: {name: Umbra, home: JP}
steps:
  - register: {right: nova, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1235 days  # Friday 2029-06-01
  - id: attack
    challenge: {right: nova, at_office: JP, by: umbra, ground: non-use}
  - jump: 31 days  # Monday 2029-07-02
  - use: {right: nova, at_office: JP}
  - jump: 192 days  # Thursday 2030-01-10
  - decide: {challenge: attack, at_office: JP, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, lost_from: 2029-06-01}
