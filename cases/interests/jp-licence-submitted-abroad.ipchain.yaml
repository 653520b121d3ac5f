ipchain: 1
title: Does a non-exclusive licence of a Japanese patent bind a later assignee if it was submitted only abroad?
description: |
  In law: yes. It binds whoever acquires the patent later, without recordal at any office.
  Source: Patent Act of Japan Art. 99
calendar: 2026-01-13
offices: [JP, CH]
parties:
  alder: {name: Alder, home: CH}
  birch: {name: Birch, home: JP}
  cedar: {name: Cedar, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: CH, owner: alder, words: Drill}
  - extend: {right: drill, at_office: CH, to: [JP], route: direct}
  - grant: {right: drill, at_office: JP}
  - jump: 2026-06-01
  - id: licence
    license: {right: drill, at_office: CH, from: alder, to: birch, territory: [JP]}
  - jump: 2026-09-01
  - assign: {right: drill, at_office: CH, from: alder, to: cedar}
  - record: {right: drill, at_office: JP}
expect:
  - outcome: {step: licence, is: committed}
  - legal_effect: {of: licence, in: [JP]}
ask:
  - legal_effect: licence
