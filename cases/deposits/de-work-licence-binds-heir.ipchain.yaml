ipchain: 1
title: Does a licence of a German work outlast a change of owner?
description: |
  In law: yes, it stays in effect.
  Source: UrhG s. 33
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: novel, kind: work, at_office: DE, owner: ada}
  - id: licence
    license: {right: novel, at_office: DE, from: ada, to: lumen, territory: [DE]}
  - death: {right: novel, at_office: DE}
  - id: heir
    assign: {right: novel, at_office: DE, from: ada, to: umbra, inherited: yes}
expect:
  - legal_effect: {of: licence, in: [DE]}
  - at_end: {right: novel, owner: umbra, licensees: [lumen]}
