ipchain: 1
title: Does a transformed designation keep the priority of the international registration?
description: |
  In law: it does.
  Source: Madrid Protocol Art. 9quinquies
calendar: 2026-01-13  # Tuesday
offices: [GB, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [GB], claims_priority: yes}
  - jump: 456 days  # Wednesday 2027-06-09
  - surrender: {right: nova, at_office: DE}
  - jump: 54 days  # Monday 2027-08-02
  - register: {right: nova-gb, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
expect:
  - priority_date: {right: nova-gb, day: 2026-01-13}
