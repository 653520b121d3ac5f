ipchain: 1
title: Can a patent enter Korea's national phase when Japan's is closed?
description: |
  In law: after 30 and a half months it can: Korea gives 31 months, Japan 30.
  Source: WIPO, Time Limits for Entering National/Regional Phase
calendar: 2026-03-10  # Tuesday
offices: [KR, JP, GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen, words: Drill}
  - jump: 930 days  # Monday 2028-09-25
  - id: korea
    extend: {right: drill, at_office: GB, to: [KR], route: pct}
  - id: japan
    extend: {right: drill, at_office: GB, to: [JP], route: pct}
expect:
  - outcome: {step: korea, is: accepted}
  - outcome: {step: japan, is: refused, because: route-closed}
