ipchain: 1
title: From when can a Korean mark be attacked for non-use, and from when is it lost?
description: |
  In law: after three years without use. It is lost from the day of the request.
  Source: Trademark Act of Korea Art. 119(1)(iii), (6)
calendar: 2026-03-03  # Tuesday
offices: [KR]
parties:
  lumen: {name: Lumen, home: KR}
  borealis: {name: Borealis, home: KR}
  umbra: {name: Umbra, home: KR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: KR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1123 days  # Friday 2029-03-30
  - id: early
    challenge: {right: nova, at_office: KR, by: borealis, ground: non-use}
  - jump: 6 days  # Thursday 2029-04-05
  - id: attack
    challenge: {right: nova, at_office: KR, by: umbra, ground: non-use}
  - jump: 183 days  # Friday 2029-10-05
  - decide: {challenge: attack, at_office: KR, upheld: yes}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - at_end: {right: nova, status: cancelled, lost_from: 2029-04-05}
