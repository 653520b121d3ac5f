ipchain: 1
title: From when is a Japanese patent lost that is declared invalid?
description: |
  In law: it is deemed never to have existed.
  Source: Patent Act of Japan Art. 123, 125
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  umbra: {name: Umbra, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: JP}
  - jump: 1508 days  # Friday 2030-03-01
  - id: attack
    challenge: {right: drill, at_office: JP, by: umbra, ground: invalidity}
  - jump: 367 days  # Monday 2031-03-03
  - decide: {challenge: attack, at_office: JP, upheld: yes}
expect:
  - at_end: {right: drill, status: ceased, lost_from: 2026-01-13}
