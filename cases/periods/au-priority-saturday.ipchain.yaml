ipchain: 1
title: Does the priority for a mark last until Monday at the Australian office, if it would end on a Saturday?
description: |
  In law: yes. Six months end on Saturday, 11 July 2026, when the office is closed.
  Source: Paris Convention Art. 4C(3); IP Australia on closing days (2017)
calendar: 2026-01-11  # Sunday
offices: [AU, CH]
parties:
  lumen: {name: Lumen, home: AU}
  umbra: {name: Umbra, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: luna, kind: trade-mark, at_office: CH, owner: umbra, words: LUNA, nice_classes: [9]}
  - jump: 183 days  # Monday 2026-07-13
  - register: {right: monday, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9], priority_of: nova}
  - jump: 1 day  # Tuesday 2026-07-14
  - register: {right: tuesday, kind: trade-mark, at_office: AU, owner: umbra, words: LUNA, nice_classes: [9], priority_of: luna}
expect:
  - priority_date: {right: monday, day: 2026-01-11}
  - priority_date: {right: tuesday, day: 2026-07-14}
