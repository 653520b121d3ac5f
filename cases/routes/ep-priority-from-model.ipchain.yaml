ipchain: 1
title: Can a European patent claim the priority of a utility model, or of a design?
description: |
  In law: a patent, a utility model or a utility certificate gives priority; a design does not.
  Source: EPC Art. 87(1)
calendar: 2026-01-13  # Tuesday
offices: [EP, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: utility-model, at_office: DE, owner: lumen, words: Drill}
  - register: {right: lamp, kind: design, at_office: DE, owner: lumen, words: Lamp}
  - jump: 111 days  # Monday 2026-05-04
  - register: {right: drill-ep, kind: patent, at_office: EP, owner: lumen, words: Drill, priority_of: drill}
  - register: {right: lamp-ep, kind: patent, at_office: EP, owner: lumen, words: Lamp, priority_of: lamp}
expect:
  - priority_date: {right: drill-ep, day: 2026-01-13}
  - priority_date: {right: lamp-ep, day: 2026-05-04}
