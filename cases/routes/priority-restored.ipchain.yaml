ipchain: 1
title: Can priority be restored for an application filed at the US office in month 13, if the delay was unintentional?
description: |
  In law: yes, on request, if the application comes within two months after the priority year.
  Source: 37 CFR 1.55(c)
calendar: 2026-01-13  # Tuesday
consensus: hub
offices: [US, GB]
parties:
  alder: {name: Alder, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: alder, words: Drill}
  - jump: 395 days  # Friday 2027-02-12
  - register: {right: drill-pct, kind: patent, at_office: US, owner: alder, words: Drill, priority_of: drill}
  - restore: {right: drill-pct, at_office: US, grounds: the delay was unintentional}
expect:
  - priority_date: {right: drill-pct, day: 2026-01-13}
