ipchain: 1
title: From when does the heir own a Japanese patent?
description: |
  In law: from the death, which is `signed` here. A general succession needs no recordal.
  Source: Patent Act Art. 98(1)(i), (2)
calendar: 2026-01-13
offices: [JP]
parties:
  alder: {name: Alder, home: JP}
  birch: {name: Birch, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: alder, words: Drill}
  - jump: 2028-03-07
  - grant: {right: drill, at_office: JP}
  - jump: 2029-06-05
  - id: heir
    assign: {right: drill, at_office: JP, from: alder, to: birch, inherited: yes, signed: 2029-03-06}
expect:
  - legal_effect: {of: heir, in: [JP], gap_days: {JP: 0}}
ask:
  - legal_effect: heir
