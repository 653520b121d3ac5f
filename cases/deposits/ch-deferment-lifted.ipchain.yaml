ipchain: 1
title: Can the holder of a deferred Swiss design have it published at once?
description: |
  In law: yes, at any time. Until then the office keeps it secret.
  Source: DesG Art. 26(2), (3)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE]
parties:
  lumen: {name: Lumen, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - id: drawing
    register: {right: lamp, kind: design, at_office: CH, owner: lumen,
      confidential: {to: [CH], text: A lamp like a drop., release: 30 months}}
  - jump: 139 days  # Monday 2026-06-01
  - id: unasked
    publish: {contents_of: drawing, at_office: CH}
  - id: by-a-rival
    publish: {contents_of: drawing, at_office: CH, by: umbra}
  - id: asked
    publish: {contents_of: drawing, at_office: CH, by: lumen}
expect:
  - outcome: {step: asked, is: committed}
  - outcome: {step: unasked, is: refused, because: not-due-for-release}
  - outcome: {step: by-a-rival, is: refused, because: not-owner}
  - confidential: {of: drawing, read_by: [CH, DE]}
