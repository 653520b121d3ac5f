ipchain: 1
title: When does German copyright end if the author dies in 2030?
description: |
  In law: with 31 December 2100. It needs no entry, and can be licensed but not sold.
  Source: UrhG ss. 29, 64, 69; Berne Convention Art. 5(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: novel, kind: work, at_office: DE, owner: ada}
  - id: sale
    assign: {right: novel, at_office: DE, from: ada, to: lumen}
  - jump: 1570 days  # Thursday 2030-05-02
  - death: {right: novel, at_office: DE}
  - jump: 9000 days  # Tuesday 2054-12-22
  - jump: 9000 days  # Sunday 2079-08-13
  - jump: 7810 days  # Friday 2100-12-31
  - id: last-day
    license: {right: novel, at_office: DE, from: ada, to: lumen, territory: [DE]}
  - jump: 1 day  # Saturday 2101-01-01
  - id: too-late
    license: {right: novel, at_office: DE, from: ada, to: umbra, territory: [DE]}
expect:
  - at_end: {right: novel, status: ceased}
  - outcome: {step: sale, is: refused, because: not-transferable}
  - outcome: {step: last-day, is: committed}
  - outcome: {step: too-late, is: refused, because: life-cycle}
