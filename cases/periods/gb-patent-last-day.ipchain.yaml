ipchain: 1
title: Is a UK patent in force on the twentieth anniversary of its filing?
description: |
  In law: the twenty years begin with the day of the filing, so they end on the day before its anniversary.
  Source: Patents Act 1977 s. 25(1)
calendar: 2026-03-05  # Thursday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  vesta: {name: Vesta, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: GB}
  - jump: 1 day  # Friday 2026-03-06
  - register: {right: pump, kind: patent, at_office: GB, owner: lumen, words: Pump}
  - grant: {right: pump, at_office: GB}
  - jump: 7304 days  # Monday 2046-03-05
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: GB, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: drill, status: ceased}
  - at_end: {right: pump, status: in-force}
