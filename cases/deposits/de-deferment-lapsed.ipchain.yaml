ipchain: 1
title: What becomes of a deferred German design whose extension fee is not paid in 30 months?
description: |
  In law: protection ends then. That the picture stays unpublished is unverified.
  Source: DesignG s. 21(2), (4)
calendar: 2026-01-13  # Tuesday
offices: [DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - id: drawing
    register: {right: lamp, kind: design, at_office: DE, owner: lumen,
      confidential: {to: [DE], text: A lamp like a drop., release: 30 months}}
  - jump: 912 days  # Thursday 2028-07-13
  - id: last-day
    assign: {right: lamp, at_office: DE, from: lumen, to: umbra}
  - jump: 1 day  # Friday 2028-07-14
  - id: fee
    pay: {right: lamp, at_office: DE, by: umbra, for: extension-fee}
expect:
  - at_end: {right: lamp, status: expired}
  - outcome: {step: last-day, is: committed}
  - outcome: {step: fee, is: refused}
  - confidential: {of: drawing, read_by: [DE]}
