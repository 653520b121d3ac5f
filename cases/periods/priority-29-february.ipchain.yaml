ipchain: 1
title: When does a priority period end that began on 29 February?
description: |
  In law: with 28 February. The filing of 1 March is late, and stands with its own date.
  Source: Paris Convention Art. 4C(1), (2); Swiss PatV Art. 10; Patent Act of Japan Art. 3(1)
calendar: 2028-02-29  # Tuesday
offices: [CH, DE, JP]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - jump: 365 days  # Wednesday 2029-02-28
  - register: {right: drill-ch, kind: patent, at_office: CH, owner: lumen, words: Drill, priority_of: drill}
  - jump: 1 day  # Thursday 2029-03-01
  - register: {right: drill-jp, kind: patent, at_office: JP, owner: lumen, words: Drill, priority_of: drill}
expect:
  - priority_date: {right: drill-ch, day: 2028-02-29}
  - priority_date: {right: drill-jp, day: 2029-03-01}
