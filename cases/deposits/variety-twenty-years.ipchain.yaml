ipchain: 1
title: Is a plant variety still protected 20 years after its grant?
description: |
  In law: yes. The term runs from the grant, and lasts at least 20 years.
  Source: UPOV 1991 Art. 19; SortSchG s. 13
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
steps:
  - register: {right: barley, kind: variety, at_office: DE, owner: ada}
  - jump: 2604 days  # Tuesday 2033-03-01
  - grant: {right: barley, at_office: DE}
  - jump: 7305 days  # Saturday 2053-03-01
expect:
  - at_end: {right: barley, status: registered}
