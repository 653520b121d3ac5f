ipchain: 1
title: May the owner give up a Korean mark that is licensed?
description: |
  In law: only with the licensee's consent, even if the licence is a simple one.
  Source: Trademark Act of Korea Art. 102(1)
calendar: 2026-01-13  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  vesta: {name: Vesta, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - license: {right: nova, at_office: KR, from: lumen, to: vesta, territory: [KR]}
  - jump: 273 days  # Monday 2027-03-01
  - id: alone
    surrender: {right: nova, at_office: KR}
  - id: agreed
    surrender: {right: nova, at_office: KR, consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
