ipchain: 1
title: What does the late renewal of an EU mark in two classes cost?
description: |
  In law: 850 euros and 50 for the second class, and a quarter more within six months after the term.
  Source: EUTMR Art. 53(3); the fees as told by IP-Coster and Hellmich
calendar: 2026-01-13  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9, 25], fees: played}
  - jump: 3702 days  # Monday 2036-03-03
expect:
  - owed: {by: lumen, to: EM, exactly: 1125 EUR}
  - at_end: {right: nova, status: in-grace}
