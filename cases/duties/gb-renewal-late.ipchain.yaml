ipchain: 1
title: What does the first renewal of a UK patent cost two and a half months late?
description: |
  In law: 90 pounds fall due at the end of the month of the fourth anniversary. The first month after it is free,
  and each further one costs 32.
  Source: GOV.UK, Renew a patent; UKIPO fee table of April 2026, as told in a public file
calendar: 2026-05-12  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen}
  - register: {right: saw, kind: patent, at_office: GB, owner: lumen, fees: played}
  - jump: 751 days  # Thursday 2028-06-01
  - grant: {right: drill, at_office: GB}
  - grant: {right: saw, at_office: GB}
  - jump: 757 days  # Friday 2030-06-28
  - id: free-month
    pay: {right: drill, at_office: GB, by: lumen, for: annual-fee, amount: 90 GBP}
  - jump: 48 days  # Thursday 2030-08-15
expect:
  - owed: {by: lumen, to: GB, exactly: 154 GBP}
  - outcome: {step: free-month, is: committed}
