ipchain: 1
title: Does a change of name at WIPO reach the designations of a design, and the national design?
description: |
  In law: the designations only. The national design is no part of the international registration.
  Source: Hague Regulations Rule 21(1)(a)(ii)
calendar: 2026-01-13  # Tuesday
offices: [IB, DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: lamp, kind: design, at_office: DE, owner: lumen}
  - extend: {right: lamp, at_office: DE, to: [IB, CH], route: hague}
  - record: {right: lamp, at_office: IB, new_name: Lumen Group}
expect:
  - at_end: {right: lamp, at_offices: [IB, CH], holder_name: Lumen Group}
  - at_end: {right: lamp, at_offices: [DE], holder_name: Lumen}
