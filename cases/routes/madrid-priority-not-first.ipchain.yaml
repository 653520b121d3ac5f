ipchain: 1
title: Does a second filing give a designation a new priority period?
description: |
  In law: it does not. The six months ran from the Swiss filing.
  Source: Paris Convention Art. 4C(2); Madrid Protocol Art. 4(2)
calendar: 2026-01-13  # Tuesday
offices: [GB, DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: first, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: first}
  - jump: 92 days  # Tuesday 2026-09-01
  - extend: {right: nova, at_office: DE, to: [GB], claims_priority: yes}
expect:
  - priority_date: {right: nova, at_office: GB, day: 2026-09-01}
