ipchain: 1
title: From when is a UK patent filed on 10 May without effect if its renewal fee is not paid?
description: |
  In law: the fee is taken until 30 November, but unpaid the patent ceases at the end of 10 May, the anniversary. A
  royalty of one pound a day counts the days.
  Source: Patents Act 1977 s. 25(3); Patents Rules r. 39(2)
calendar: 2022-05-10  # Tuesday
consensus: hub
offices: [GB]
parties:
  alder: {name: Alder, home: GB}
  birch: {name: Birch, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: alder, words: Drill, fees: played}
  - register: {right: pump, kind: patent, at_office: GB, owner: alder, words: Pump, fees: played}
  - jump: 847 days  # Tuesday 2024-09-03
  - grant: {right: drill, at_office: GB}
  - grant: {right: pump, at_office: GB}
  - jump: 605 days  # Friday 2026-05-01
  - license: {right: pump, at_office: GB, from: alder, to: birch, territory: [GB], royalty: {amount: 1 GBP, every: 1 day}}
  - jump: 213 days  # Monday 2026-11-30
  - id: last-day
    pay: {right: drill, at_office: GB, for: annual-fee}
  - jump: 1 day  # Tuesday 2026-12-01
expect:
  - at_end: {right: pump, status: ceased}
  - outcome: {step: last-day, is: committed}
  - at_end: {right: drill, status: in-force}
  - owed: {by: birch, to: alder, exactly: 10 GBP}
  - at_end: {right: pump, last_day: 2026-05-10}
