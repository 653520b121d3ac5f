ipchain: 1
title: From when can an EU mark be attacked for non-use, and from when is it lost?
description: |
  In law: after five years from the registration, not from the filing. It is lost from the day of the request.
  Source: EUTMR Art. 58(1)(a), 62(1)
calendar: 2026-03-02  # Monday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1915 days  # Friday 2031-05-30
  - id: early
    challenge: {right: nova, at_office: EM, by: borealis, ground: non-use}
  - jump: 6 days  # Thursday 2031-06-05
  - id: attack
    challenge: {right: nova, at_office: EM, by: umbra, ground: non-use}
  - jump: 183 days  # Friday 2031-12-05
  - decide: {challenge: attack, at_office: EM, upheld: yes}
expect:
  - outcome: {step: early, is: refused, because: challenge-too-early}
  - at_end: {right: nova, status: cancelled, lost_from: 2031-06-05}
