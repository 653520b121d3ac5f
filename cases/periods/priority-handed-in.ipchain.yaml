ipchain: 1
title: Does the day of receipt count, or the day of the block?
description: |
  In law: the application reached the office on 8 July, a day before the period ended.
  Source: Trademark Regulations of China Art. 9; Paris Convention Art. 4C(1)
calendar: 2026-01-09  # Friday
offices: [CN, AU, DE]
parties:
  lumen: {name: Lumen, home: AU}
  vesta: {name: Vesta, home: AU}
steps:
  - at: 5 s
    register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 180 days  # Wednesday 2026-07-08
  - at: 30 s
    register: {right: nova-cn, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
  - {at: 40 s, jump: 5 days}  # Monday 2026-07-13
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
faults:
  - {at: 20 s, for: 60 s, partition: {isolate: CN}}  # The entry is ordered only after the jump.
expect:
  - priority_date: {right: nova-cn, day: 2026-01-09}
