ipchain: 1
title: Can the publication of a Swiss design be deferred by 31 months?
description: |
  In law: no, by 30 at most.
  Source: DesG Art. 26(1)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
steps:
  - id: drawing
    register: {right: lamp, kind: design, at_office: CH, owner: lumen,
      confidential: {to: [CH], text: A lamp like a drop., release: 31 months}}
expect:
  - outcome: {step: drawing, is: refused, because: deferment-too-long}
