ipchain: 1
title: Can a second filing start a new priority period?
description: |
  In law: the period runs from the first filing and ended on 13 July. The third filing stands without priority.
  Source: Paris Convention Art. 4C(2), (4)
calendar: 2026-01-13  # Tuesday
offices: [JP, AU, EM]
parties:
  lumen: {name: Lumen, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 169 days  # Wednesday 2026-07-01
  - register: {right: nova-em, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
  - jump: 153 days  # Tuesday 2026-12-01
  - register: {right: nova-jp, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova-em}
expect:
  - priority_date: {right: nova-jp, day: 2026-12-01}
  - priority_date: {right: nova-em, day: 2026-01-13}
