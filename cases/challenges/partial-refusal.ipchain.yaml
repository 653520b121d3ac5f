ipchain: 1
title: Does a clash in one class cost a Chinese designation its other class too?
description: |
  In law: only class 9 is refused; class 25 goes on and can be licensed.
  Source: Trademark Regulations of China Art. 21; Madrid Regulations Rule 17(2)(vi)
calendar: 2026-01-13  # Tuesday
offices: [CN, IB]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: old, kind: trade-mark, at_office: CN, owner: borealis, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: IB, to: [CN]}
  - jump: 562 days  # Wednesday 2027-12-15
  - id: clothing
    license: {right: nova, at_office: CN, from: lumen, to: umbra, territory: [CN], part_of: [25]}
  - id: software
    license: {right: nova, at_office: CN, from: lumen, to: umbra, territory: [CN], part_of: [9]}
expect:
  - at_end: {right: nova, classes: [25], at_offices: [CN]}
  - outcome: {step: clothing, is: committed}
  - outcome: {step: software, is: refused}
