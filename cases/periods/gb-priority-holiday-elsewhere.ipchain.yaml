ipchain: 1
title: Does a holiday at the office of the first filing extend the priority period?
description: |
  In law: only closing days count in the country where protection is claimed. The period ends on 14 July, which is a
  holiday in France alone.
  Source: Paris Convention Art. 4C(3)
calendar: 2026-01-14  # Wednesday
offices: {GB: {}, FR: {closed: [2026-07-14]}}
parties:
  lumen: {name: Lumen, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: FR, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 181 days  # Tuesday 2026-07-14
  - register: {right: nova-gb, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
  - jump: 1 day  # Wednesday 2026-07-15
  - register: {right: orbit-gb, kind: trade-mark, at_office: GB, owner: lumen, words: ORBIT, nice_classes: [9],
      priority_of: orbit}
expect:
  - priority_date: {right: orbit-gb, day: 2026-07-15}
  - priority_date: {right: nova-gb, day: 2026-01-14}
