ipchain: 1
title: Can a patent be taken abroad after ten years?
description: |
  In law: priority lasts 12 months, and the international application loses its effect if the national phase is not
  entered in time.
  Source: Paris Convention Art. 4C(1); PCT Art. 24(1)(iii)
calendar: 2026-01-13  # Tuesday
offices: [US, DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: DE}
  - jump: 3653 days  # Monday 2036-01-14
  - id: abroad
    extend: {right: drill, at_office: DE, to: [US]}
expect:
  - outcome: {step: abroad, is: refused, because: route-closed}
