ipchain: 1
title: Can a Norwegian design be restored on Monday if the four months end on Saturday?
description: |
  In law: yes. They run from the end of the grace period, and on to the next working day. The request is also due two
  months after the obstacle has gone.
  Source: Designloven ss. 24, 50; Domstolloven s. 149
calendar: 2026-01-15  # Thursday
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
steps:
  - register: {right: lamp, kind: design, at_office: NO, owner: lumen}
  - register: {right: chair, kind: design, at_office: NO, owner: lumen}
  - jump: 2031-11-17  # Monday
  - id: last-day
    restore: {right: lamp, at_office: NO}
  - jump: 2031-11-18  # Tuesday
  - id: day-after
    restore: {right: chair, at_office: NO}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: lamp, status: registered}
  - at_end: {right: chair, last_day: 2031-01-15}
