ipchain: 1
title: Is the picture of a deferred German design published if the extension fee is paid on the last day?
description: |
  In law: yes, when the 30 months are over, and protection goes on.
  Source: DesignG s. 21(1) to (3)
calendar: 2026-01-13  # Tuesday
offices: [DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - id: drawing
    register: {right: lamp, kind: design, at_office: DE, owner: lumen,
      confidential: {to: [DE], text: A lamp like a drop., release: 30 months}}
  - jump: 912 days  # Thursday 2028-07-13
  - id: unasked
    publish: {contents_of: drawing, at_office: DE}
  - id: fee
    pay: {right: lamp, at_office: DE, by: lumen, for: extension-fee}
  - jump: 1 day  # Friday 2028-07-14
expect:
  - confidential: {of: drawing, read_by: [DE, CH]}
  - outcome: {step: unasked, is: refused, because: not-due-for-release}
  - outcome: {step: fee, is: committed}
  - at_end: {right: lamp, status: registered}
