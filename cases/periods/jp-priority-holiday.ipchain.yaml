ipchain: 1
title: Until when does priority last if a holiday follows the Sunday on which it ends?
description: |
  In law: 19 July is a Sunday and the office is closed on 20 July, so Tuesday is in time and Wednesday is not.
  Source: Paris Convention Art. 4C(3)
calendar: 2026-01-19  # Monday
offices: {JP: {closed: [2026-07-20]}, DE: {}}
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 183 days  # Tuesday 2026-07-21
  - register: {right: nova-jp, kind: trade-mark, at_office: JP, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
  - jump: 1 day  # Wednesday 2026-07-22
  - register: {right: orbit-jp, kind: trade-mark, at_office: JP, owner: lumen, words: ORBIT, nice_classes: [9],
      priority_of: orbit}
expect:
  - priority_date: {right: nova-jp, day: 2026-01-19}
  - priority_date: {right: orbit-jp, day: 2026-07-22}
