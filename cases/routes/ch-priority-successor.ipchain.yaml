ipchain: 1
title: Can the buyer of a first filing claim its priority, and can a stranger?
description: |
  In law: the applicant or a successor in title can; nobody else.
  Source: Paris Convention Art. 4A(1); Swiss MSchG Art. 7(1)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - jump: 91 days  # Monday 2026-05-04
  - register: {right: nova-ch, kind: trade-mark, at_office: CH, owner: borealis, words: NOVA, nice_classes: [9],
      priority_of: nova}
  - register: {right: orbit-ch, kind: trade-mark, at_office: CH, owner: umbra, words: ORBIT, nice_classes: [9],
      priority_of: orbit}
expect:
  - priority_date: {right: nova-ch, day: 2026-01-13}
  - priority_date: {right: orbit-ch, day: 2026-05-04}
