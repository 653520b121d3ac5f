ipchain: 1
title: May the owner give up the class of a German mark for which a licence is on record?
description: |
  In law: only with the licensee's consent.
  Source: MarkenG s. 48
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 139 days  # Monday 2026-06-01
  - license: {right: nova, at_office: DE, from: lumen, to: vesta, territory: [DE], part_of: [25]}
  - id: alone
    surrender: {right: nova, at_office: DE, part_of: [25]}
  - id: agreed
    surrender: {right: nova, at_office: DE, part_of: [25], consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
  - at_end: {right: nova, classes: [9]}
