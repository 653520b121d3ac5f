ipchain: 1
title: Can a Norwegian mark have its priority restored if it was filed a week late?
description: |
  In law: no. Relief does not cover the priority period of a mark.
  Source: Varemerkeloven s. 80
calendar: 2026-01-15  # Thursday
offices: [NO, DE]
parties:
  lumen: {name: Lumen, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2026-07-22  # Wednesday
  - register: {right: nova-no, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9], priority_of: nova}
  - id: late
    restore: {right: nova-no, at_office: NO}
expect:
  - outcome: {step: late, is: refused, because: restoration-not-offered}
  - priority_date: {right: nova-no, day: 2026-07-22}
