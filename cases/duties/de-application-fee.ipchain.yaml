ipchain: 1
title: Does a German patent application owe annual fees?
description: |
  In law: yes, from the third year; unpaid, it counts as withdrawn.
  Source: PatG ss. 17, 58(3); PatKostG s. 7(1)
calendar: 2026-01-15  # Thursday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, fees: played}
  - jump: 929 days  # Tuesday 2028-08-01
expect:
  - at_end: {right: drill, status: discontinued}
  - owed: {by: lumen, to: DE, exactly: 0 EUR}
