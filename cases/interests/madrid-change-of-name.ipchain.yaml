ipchain: 1
title: Does a change of name at WIPO reach the designations and the basic mark?
description: |
  In law: the designations only. The request goes to WIPO, which notifies the designated offices.
  Source: Madrid Regulations Rule 25(1)(a)(iv), 27(1)(a)
calendar: 2026-01-13  # Tuesday
offices: [IB, DE, JP, US]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [JP, US]}
  - id: in-japan
    record: {right: nova, at_office: JP, new_name: Lumen Group}
  - record: {right: nova, at_office: IB, new_name: Lumen Group}
expect:
  - at_end: {right: nova, at_offices: [JP, US], holder_name: Lumen Group}
  - at_end: {right: nova, at_offices: [DE], holder_name: Lumen}
  - outcome: {step: in-japan, is: refused, because: renamed-centrally}
