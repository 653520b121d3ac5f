ipchain: 1
title: Can one mark borrow the priority of another?
description: |
  In law: priority needs the same mark and the same goods. Borealis filed OMEGA first, so Lumen's OMEGA is refused.
  Source: Trademark Law of China (2019) Art. 25, 31
calendar: 2026-01-13  # Tuesday
offices: [CN, AU]
parties:
  lumen: {name: Lumen, home: AU}
  borealis: {name: Borealis, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [25]}
  - jump: 48 days  # Monday 2026-03-02
  - register: {right: rival, kind: trade-mark, at_office: CN, owner: borealis, words: OMEGA, nice_classes: [9]}
  - jump: 63 days  # Monday 2026-05-04
  - id: claim
    register: {right: omega, kind: trade-mark, at_office: CN, owner: lumen, words: OMEGA, nice_classes: [9],
      priority_of: nova}
expect:
  - outcome: {step: claim, is: refused, because: earlier-mark}
