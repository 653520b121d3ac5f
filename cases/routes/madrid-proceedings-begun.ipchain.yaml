ipchain: 1
title: Does a designation fall if the basic mark is declared invalid in the seventh year?
description: |
  In law: only if the proceedings began within the five years.
  Source: Madrid Protocol Art. 6(3)(ii)
calendar: 2026-03-10  # Tuesday
offices: [NO, DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: DE, owner: lumen, words: ORBIT, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [NO]}
  - extend: {right: orbit, at_office: DE, to: [NO]}
  - jump: 1823 days  # Friday 2031-03-07
  - id: within
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - jump: 4 days  # Tuesday 2031-03-11
  - id: after
    challenge: {right: orbit, at_office: DE, by: umbra, ground: invalidity}
  - jump: 448 days  # Tuesday 2032-06-01
  - decide: {challenge: within, at_office: DE, upheld: yes}
  - decide: {challenge: after, at_office: DE, upheld: yes}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [NO]}
  - at_end: {right: orbit, status: registered, at_offices: [NO]}
  - at_end: {right: orbit, status: cancelled, at_offices: [DE]}
