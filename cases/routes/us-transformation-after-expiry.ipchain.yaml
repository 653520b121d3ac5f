ipchain: 1
title: Can a designation be transformed after the international registration was not renewed?
description: |
  In law: it ends with the registration. Only a cancellation at the request of the office of origin allows a
  transformation.
  Source: 15 USC 1141j(b), (c)
calendar: 2026-03-10  # Tuesday
offices: [US, IB]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: IB, to: [US]}
  - jump: 3858 days  # Wednesday 2036-10-01
  - id: transformation
    register: {right: nova-us, kind: trade-mark, at_office: US, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
expect:
  - outcome: {step: transformation, is: refused}
  - at_end: {right: nova, status: expired, at_offices: [US]}
