ipchain: 1
title: From when does a design rank that is taken abroad within six months?
description: |
  In law: from its first filing.
  Source: Paris Convention Art. 4A(1), 4C(1)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: lamp, kind: design, at_office: DE, owner: lumen, words: Lamp}
  - jump: 111 days  # Monday 2026-05-04
  - extend: {right: lamp, at_office: DE, to: [CH], claims_priority: yes}
expect:
  - priority_date: {right: lamp, at_office: CH, day: 2026-01-13}
