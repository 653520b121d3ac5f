ipchain: 1
title: Does one renewal at WIPO keep the designations of a design?
description: |
  In law: the international registration lasts five years and is renewed for five more. Without the renewal the
  designation ends.
  Source: Geneva Act of the Hague Agreement Art. 17(1) to (3)
calendar: 2026-03-10  # Tuesday
offices: [IB, CH]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: lamp, kind: design, at_office: IB, owner: lumen, words: Lamp}
  - register: {right: chair, kind: design, at_office: IB, owner: lumen, words: Chair}
  - extend: {right: lamp, at_office: IB, to: [CH]}
  - extend: {right: chair, at_office: IB, to: [CH]}
  - jump: 1791 days  # Monday 2031-02-03
  - renew: {right: lamp, at_office: IB}
  - jump: 757 days  # Tuesday 2033-03-01
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: CH, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: lamp, status: registered, at_offices: [CH]}
  - at_end: {right: chair, status: expired, at_offices: [CH]}
