ipchain: 1
title: How long does an Indian geographical indication last?
description: |
  In law: ten years from the application, and ten more with each renewal.
  Source: Geographical Indications Act 1999 ss. 16(1), 18(1), (3)
calendar: 2026-01-13  # Tuesday
offices: [IN]
parties:
  ada: {name: Ada, home: IN}
steps:
  - register: {right: tea, kind: gi, at_office: IN, owner: ada}
  - register: {right: silk, kind: gi, at_office: IN, owner: ada}
  - jump: 3579 days  # Thursday 2035-11-01
  - renew: {right: tea, at_office: IN}
  - jump: 3653 days  # Wednesday 2045-11-01
expect:
  - at_end: {right: tea, status: registered}
  - at_end: {right: silk, status: expired}
