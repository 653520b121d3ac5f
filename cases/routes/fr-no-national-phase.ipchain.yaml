ipchain: 1
title: Can an international application enter a French national phase?
description: |
  In law: a designation of France counts as a request for a European patent.
  Source: Code de la propriété intellectuelle Art. L614-24
calendar: 2026-03-10  # Tuesday
offices: [FR, EP, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - jump: 540 days  # Wednesday 2027-09-01
  - id: france
    extend: {right: drill, at_office: GB, to: [FR], route: pct}
  - id: europe
    extend: {right: drill, at_office: GB, to: [EP], route: pct}
expect:
  - outcome: {step: france, is: refused}
  - outcome: {step: europe, is: accepted}
