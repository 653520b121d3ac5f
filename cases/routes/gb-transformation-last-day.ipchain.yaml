ipchain: 1
title: Until when can a cancelled designation be transformed?
description: |
  In law: for three months from the cancellation. They end with 9 September.
  Source: Madrid Protocol Art. 9quinquies(i)
calendar: 2026-01-13  # Tuesday
offices: [GB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 56 days  # Tuesday 2026-03-10
  - extend: {right: nova, at_office: DE, to: [GB]}
  - extend: {right: orbit, at_office: DE, to: [GB]}
  - jump: 456 days  # Wednesday 2027-06-09
  - id: attack-nova
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack-nova, at_office: DE, upheld: yes}
  - id: attack-orbit
    challenge: {right: orbit, at_office: DE, by: umbra, ground: invalidity}
  - decide: {challenge: attack-orbit, at_office: DE, upheld: yes}
  - jump: 92 days  # Thursday 2027-09-09
  - register: {right: nova-gb, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9],
      transforms: nova}
  - jump: 1 day  # Friday 2027-09-10
  - id: late
    register: {right: orbit-gb, kind: trade-mark, at_office: GB, owner: lumen, words: ORBIT, nice_classes: [9],
      transforms: orbit}
expect:
  - priority_date: {right: nova-gb, day: 2026-03-10}
  - outcome: {step: late, is: refused, because: route-closed}
