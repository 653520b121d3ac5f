ipchain: 1
title: Can priority be claimed on the last day of the six months?
description: |
  In law: the day of the first filing is not counted, so 13 July is in time.
  Source: Paris Convention Art. 4C(1), (2)
calendar: 2026-01-13  # Tuesday
offices: [EM, AU]
parties:
  lumen: {name: Lumen, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 181 days  # Monday 2026-07-13
  - register: {right: nova-em, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - priority_date: {right: nova-em, day: 2026-01-13}
