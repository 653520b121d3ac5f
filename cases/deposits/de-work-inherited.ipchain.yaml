ipchain: 1
title: Can the heir of a German author take the copyright, and sell it?
description: |
  In law: the heir takes it, and can no more sell it than the author could.
  Source: UrhG ss. 28(1), 29(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: novel, kind: work, at_office: DE, owner: ada}
  - death: {right: novel, at_office: DE}
  - id: heir
    assign: {right: novel, at_office: DE, from: ada, to: lumen, inherited: yes}
  - id: sale
    assign: {right: novel, at_office: DE, from: lumen, to: umbra}
expect:
  - outcome: {step: heir, is: committed}
  - outcome: {step: sale, is: refused, because: not-transferable}
  - at_end: {right: novel, owner: lumen}
