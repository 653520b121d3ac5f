ipchain: 1
title: Can the owner of an EU mark escape a revocation by giving the mark up?
description: |
  In law: a surrender declared after the request is valid only if the request fails. The mark is lost from the day of
  the request.
  Source: EUTMR Art. 57(2), 62(1)
calendar: 2026-01-13  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2239 days  # Monday 2032-03-01
  - id: attack
    challenge: {right: nova, at_office: EM, by: umbra, ground: non-use}
  - jump: 31 days  # Thursday 2032-04-01
  - surrender: {right: nova, at_office: EM}
  - jump: 183 days  # Friday 2032-10-01
  - decide: {challenge: attack, at_office: EM, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, lost_from: 2032-03-01}
