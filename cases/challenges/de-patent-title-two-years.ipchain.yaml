ipchain: 1
title: Until when can the true inventor claim a German patent from an owner in good faith?
description: |
  In law: for two years from the grant. They end with 1 March 2029.
  Source: PatG s. 8
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - jump: 412 days  # Monday 2027-03-01
  - grant: {right: drill, at_office: DE}
  - jump: 731 days  # Thursday 2029-03-01
  - id: in-time
    challenge: {right: drill, at_office: DE, by: borealis, ground: title}
  - jump: 1 day  # Friday 2029-03-02
  - id: late
    challenge: {right: drill, at_office: DE, by: umbra, ground: title}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: challenge-too-late}
