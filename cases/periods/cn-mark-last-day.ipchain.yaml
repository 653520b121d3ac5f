ipchain: 1
title: On which day does the term of a Chinese mark end?
description: |
  In law: on the day before the tenth anniversary of the registration, which here follows the three months for
  oppositions. NOVA is registered on 14 April 2026 and ORBIT a day later.
  Source: Trademark Law of China (2019) Art. 33, 39; Trademark Regulations of China Art. 12(2)
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  vesta: {name: Vesta, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1 day  # Wednesday 2026-01-14
  - register: {right: orbit, kind: trade-mark, at_office: CN, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 3743 days  # Monday 2036-04-14
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: CN, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: nova, status: in-grace}
  - at_end: {right: orbit, status: registered}
