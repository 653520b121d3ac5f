ipchain: 1
title: Until when can a UK patent be restored that ceased on 20 August 2008?
description: |
  In law: until 31 March 2010, the end of the 13th month after the grace period.
  Source: UKIPO Restorations Manual, whose example this is; Patents Rules 2007 rr. 36(2), 40
calendar: 2004-08-20  # Friday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: GB, owner: lumen, fees: played}
  - jump: 2006-06-07  # Wednesday
  - grant: {right: drill, at_office: GB}
  - grant: {right: saw, at_office: GB}
  - jump: 2010-03-31  # Wednesday
  - id: last-day
    restore: {right: drill, at_office: GB}
  - jump: 2010-04-01  # Thursday
  - id: day-after
    restore: {right: saw, at_office: GB}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: in-force}
  - at_end: {right: saw, last_day: 2008-08-20}
