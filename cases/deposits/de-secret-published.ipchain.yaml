ipchain: 1
title: Is a German trade secret protected after its holder has published it?
description: |
  In law: no. What is readily accessible is no secret.
  Source: GeschGehG s. 2 no. 1(a)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: glaze, kind: secret, at_office: DE, owner: ada}
  - id: recipe
    deposit: {right: glaze, at_office: DE, by: ada, kind: secret, text: Fire it twice.}
  - jump: 8035 days  # Monday 2048-01-13
  - id: before
    license: {right: glaze, at_office: DE, from: ada, to: lumen, territory: [DE]}
  - publish: {contents_of: recipe, at_office: DE, by: ada}
  - jump: 1 day  # Tuesday 2048-01-14
  - id: after-it
    license: {right: glaze, at_office: DE, from: ada, to: umbra, territory: [DE]}
expect:
  - at_end: {right: glaze, status: ceased}
  - outcome: {step: before, is: committed}
  - outcome: {step: after-it, is: refused, because: life-cycle}
