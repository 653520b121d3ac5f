ipchain: 1
title: Can an Indian geographical indication be sold, licensed or pledged?
description: |
  In law: none of these.
  Source: Geographical Indications Act 1999 s. 24
calendar: 2026-01-13  # Tuesday
offices: [IN]
parties:
  ada: {name: Ada, home: IN}
  lumen: {name: Lumen, home: IN}
steps:
  - register: {right: tea, kind: gi, at_office: IN, owner: ada}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: sale
    assign: {right: tea, at_office: IN, from: ada, to: lumen}
  - id: licence
    license: {right: tea, at_office: IN, from: ada, to: lumen, territory: [IN]}
  - id: loan
    pledge: {right: tea, at_office: IN, from: ada, to: lumen}
expect:
  - outcome: {step: sale, is: refused, because: not-transferable}
  - outcome: {step: licence, is: refused, because: not-licensable}
  - outcome: {step: loan, is: refused, because: not-transferable}
  - at_end: {right: tea, status: registered, owner: ada}
