ipchain: 1
title: Does the certificate of a Chinese mark hold after the mark was given up?
description: |
  In law: it becomes void with the registration.
  Source: Trademark Regulations of China Art. 73, 74
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - id: certificate
    certify: {right: nova, at_office: CN}
  - id: before
    verify: {certificate_of: certificate, at_office: CN}
  - jump: 365 days  # Tuesday 2027-06-01
  - surrender: {right: nova, at_office: CN}
  - id: after
    verify: {certificate_of: certificate, at_office: CN}
expect:
  - outcome: {step: after, is: outdated}
  - outcome: {step: before, is: valid}
