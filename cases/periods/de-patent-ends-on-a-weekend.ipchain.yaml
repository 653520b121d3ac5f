ipchain: 1
title: Does a German patent last until Monday if its twenty years end on a Saturday?
description: |
  In law: they begin on the day after the filing and end on its anniversary. A term of protection is no period for an
  act, so it does not move. On the Sunday only the patent filed a day later is in force.
  Source: PatG s. 16; BGB ss. 188(2), 193
calendar: 2026-01-06  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: DE}
  - jump: 1 day  # Wednesday 2026-01-07
  - register: {right: pump, kind: patent, at_office: DE, owner: lumen, words: Pump}
  - grant: {right: pump, at_office: DE}
  - jump: 7305 days  # Sunday 2046-01-07
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: drill, status: ceased}
  - at_end: {right: pump, status: in-force}
