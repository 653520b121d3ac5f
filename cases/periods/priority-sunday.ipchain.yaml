ipchain: 1
title: Does priority last until Monday when its last day is a Sunday?
description: |
  In law: 12 July 2026 is a Sunday, so the period runs to the next working day.
  Source: Paris Convention Art. 4C(3)
calendar: 2026-01-12  # Monday
offices: [JP, AU]
parties:
  lumen: {name: Lumen, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 182 days  # Monday 2026-07-13
  - register: {right: nova-jp, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - priority_date: {right: nova-jp, day: 2026-01-12}
