ipchain: 1
title: What may a Chinese court take from data whose fingerprint is on a ledger?
description: |
  In law: that they were not changed after the entry, if the check agrees. Whether they were true is examined apart.
  Source: Online Litigation Rules of the People's Courts (2021) Art. 16, 18
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  ada: {name: Ada, home: CN}
steps:
  - id: sketch
    deposit: {at_office: CN, by: ada, text: Drawn in 2019.}
  - jump: 846 days  # Monday 2028-05-08
  - id: same
    prove: {contents_of: sketch, at_office: CN}
  - id: changed
    prove: {contents_of: sketch, at_office: CN, altered: yes}
expect:
  - outcome: {step: same, is: valid}
  - outcome: {step: changed, is: invalid}
