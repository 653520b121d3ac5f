ipchain: 1
title: What does a licensee owe at 1,000 USD a quarter for the last year of a US patent and the time after it?
description: |
  In law: only the year before the expiry, even if the licence claims more.
  Source: Kimble v. Marvel (2015), read in law firms' summaries
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
  umbra: {name: Umbra, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: US, owner: lumen}
  - jump: 728 days  # Tuesday 2028-01-11
  - grant: {right: drill, at_office: US}
  - jump: 6213 days  # Saturday 2045-01-14
  - license: {right: drill, at_office: US, from: lumen, to: umbra, territory: [US], royalty: {amount: 1000 USD, every: 3 months, after_end: 2 years}}
  - jump: 870 days  # Monday 2047-06-03
expect:
  - owed: {by: umbra, to: lumen, exactly: 4000 USD}
  - at_end: {right: drill, status: ceased}
