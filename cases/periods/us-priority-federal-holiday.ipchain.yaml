ipchain: 1
title: Until when does priority last in the US if it ends on the Saturday before a federal holiday?
description: |
  In law: the twelve months end on Saturday, 16 January. The next business day is Tuesday.
  Source: Paris Convention Art. 4C(3); 35 USC 21(b)
calendar: 2026-01-16  # Friday
offices: {US: {closed: [2027-01-18]}, DE: {}}
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - register: {right: pump, kind: patent, at_office: DE, owner: lumen, words: Pump}
  - jump: 368 days  # Tuesday 2027-01-19
  - register: {right: drill-us, kind: patent, at_office: US, owner: lumen, words: Drill, priority_of: drill}
  - jump: 1 day  # Wednesday 2027-01-20
  - register: {right: pump-us, kind: patent, at_office: US, owner: lumen, words: Pump, priority_of: pump}
expect:
  - priority_date: {right: drill-us, day: 2026-01-16}
  - priority_date: {right: pump-us, day: 2027-01-20}
