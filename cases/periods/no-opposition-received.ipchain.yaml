ipchain: 1
title: Is a Norwegian opposition in time that arrives on the last day and is entered a week later?
description: |
  In law: it must have reached the office within three months. One that arrived a day later is late.
  Source: Varemerkeloven s. 26
calendar: 2026-01-13  # Tuesday
dated_by: {model: receipt, at_most: 14 days}
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
  borealis: {name: Borealis, home: NO}
  umbra: {name: Umbra, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 97 days  # Monday 2026-04-20
  - id: in-time
    received_on: 2026-04-13
    oppose: {right: nova, at_office: NO, by: borealis}
  - id: late
    received_on: 2026-04-14
    oppose: {right: nova, at_office: NO, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
