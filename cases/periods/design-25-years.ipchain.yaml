ipchain: 1
title: Can a German design be renewed a fifth time?
description: |
  In law: protection lasts at most 25 years from the filing.
  Source: DesignG ss. 27(2), 28(1)
calendar: 2026-01-15  # Thursday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: lamp, kind: design, at_office: DE, owner: lumen, words: Lamp}
  - jump: 1781 days  # Sunday 2030-12-01
  - renew: {right: lamp, at_office: DE}
  - jump: 1826 days  # Saturday 2035-12-01
  - renew: {right: lamp, at_office: DE}
  - jump: 1827 days  # Saturday 2040-12-01
  - renew: {right: lamp, at_office: DE}
  - jump: 1826 days  # Friday 2045-12-01
  - id: fourth
    renew: {right: lamp, at_office: DE}
  - jump: 1826 days  # Thursday 2050-12-01
  - id: fifth
    renew: {right: lamp, at_office: DE}
expect:
  - outcome: {step: fifth, is: refused}
  - outcome: {step: fourth, is: committed}
