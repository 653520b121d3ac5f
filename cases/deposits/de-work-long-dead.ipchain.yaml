ipchain: 1
title: Is a work protected in Germany in 2026 if its author died in 1955, or in 1956?
description: |
  In law: the first has been free since 1 January 2026; the second is protected until the year ends.
  Source: UrhG ss. 64, 69
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
steps:
  - register: {right: older, kind: work, at_office: DE, owner: ada}
  - register: {right: newer, kind: work, at_office: DE, owner: ada}
  - death: {right: older, at_office: DE, day: 1955-12-31}
  - death: {right: newer, at_office: DE, day: 1956-01-01}
expect:
  - at_end: {right: older, status: ceased}
  - at_end: {right: newer, status: in-force}
