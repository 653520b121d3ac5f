ipchain: 1
title: May the owner give up a Japanese patent with an exclusive licence?
description: |
  In law: only with the licensee's consent.
  Source: Patent Act of Japan Art. 97(1)
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  vesta: {name: Vesta, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: JP}
  - jump: 139 days  # Monday 2026-06-01
  - license: {right: drill, at_office: JP, from: lumen, to: vesta, territory: [JP], exclusive: yes}
  - jump: 273 days  # Monday 2027-03-01
  - id: alone
    surrender: {right: drill, at_office: JP}
  - id: agreed
    surrender: {right: drill, at_office: JP, consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
