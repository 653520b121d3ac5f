ipchain: 1
title: Does a patent fall with the patent in the country of the first filing?
description: |
  In law: patents for one invention are independent of each other.
  Source: Paris Convention Art. 4bis
calendar: 2026-03-10  # Tuesday
offices: [JP, GB]
parties:
  lumen: {name: Lumen, home: GB}
  umbra: {name: Umbra, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: GB}
  - jump: 448 days  # Tuesday 2027-06-01
  - extend: {right: drill, at_office: GB, to: [JP], route: pct}
  - jump: 366 days  # Thursday 2028-06-01
  - grant: {right: drill, at_office: JP}
  - jump: 365 days  # Friday 2029-06-01
  - id: attack
    challenge: {right: drill, at_office: GB, by: umbra, ground: invalidity}
  - decide: {challenge: attack, at_office: GB, upheld: yes}
expect:
  - at_end: {right: drill, status: in-force, at_offices: [JP]}
  - at_end: {right: drill, status: ceased, at_offices: [GB]}
