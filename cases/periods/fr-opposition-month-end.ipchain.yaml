ipchain: 1
title: Until when can a French mark be opposed that was published on 31 December?
description: |
  In law: February has no 31st, so the two months end on the 28th. That is a Sunday, so they run to Monday, 1 March.
  Source: Code de la propriété intellectuelle Art. L712-4, R718-2
calendar: 2026-12-31  # Thursday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
  borealis: {name: Borealis, home: FR}
  umbra: {name: Umbra, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 60 days  # Monday 2027-03-01
  - id: in-time
    oppose: {right: nova, at_office: FR, by: borealis}
  - jump: 1 day  # Tuesday 2027-03-02
  - id: late
    oppose: {right: nova, at_office: FR, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
