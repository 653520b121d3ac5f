ipchain: 1
title: Does a late priority claim cost the application?
description: |
  In law: only the claim is lost. The application stands with its own date.
  Source: Swiss MSchG Art. 7(1), 9(2)
calendar: 2026-01-13  # Tuesday
offices: [CH, AU]
parties:
  lumen: {name: Lumen, home: AU}
steps:
  - register: {right: nova, kind: trade-mark, at_office: AU, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: claim
    register: {right: nova-ch, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9],
      priority_of: nova}
expect:
  - outcome: {step: claim, is: committed}
  - priority_date: {right: nova-ch, day: 2026-09-01}
