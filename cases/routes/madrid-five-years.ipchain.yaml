ipchain: 1
title: Until when does a designation fall with the basic mark?
description: |
  In law: for five years from the international registration, not from the basic filing. A surrender on their last day
  ends the designation; one a day later does not.
  Source: Madrid Protocol Art. 6(2), (3)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [CH]}
  - extend: {right: orbit, at_office: DE, to: [CH]}
  - jump: 1826 days  # Monday 2031-03-10
  - surrender: {right: nova, at_office: DE}
  - jump: 1 day  # Tuesday 2031-03-11
  - surrender: {right: orbit, at_office: DE}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [CH]}
  - at_end: {right: orbit, status: registered, at_offices: [CH]}
