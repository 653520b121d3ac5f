ipchain: 1
title: What becomes of personal data in China when the time for keeping them is over?
description: |
  In law: they must be deleted without a request.
  Source: PRC Personal Information Protection Law Art. 47 no. 2
calendar: 2026-01-13  # Tuesday
offices: [CN, JP]
parties:
  ada: {name: Ada, home: CN}
steps:
  - id: address
    deposit: {at_office: CN, by: ada, text: Ada lives at 1 Example Road., to: [JP], erase_after: 3 years}
  - jump: 1096 days  # Saturday 2029-01-13
  - id: last-day
    disclose: {contents_of: address, at_office: CN, to: [JP]}
  - jump: 1 day  # Sunday 2029-01-14
  - id: too-late
    disclose: {contents_of: address, at_office: CN, to: [JP]}
expect:
  - confidential: {of: address, read_by: []}
  - outcome: {step: last-day, is: valid}
  - outcome: {step: too-late, is: refused, because: erased}
