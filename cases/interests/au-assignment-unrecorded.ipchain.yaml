ipchain: 1
title: What is an assignment worth in Australia that only another office has recorded?
description: |
  In law: the buyer owns the mark, but a third party may still rely on the register.
  Source: Trade Marks Act 1995 s. 22
calendar: 2026-01-13
offices: [EM, AU, RU]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: alder, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: EM, to: [AU, RU], route: direct}
  - jump: 2027-03-09
  - id: sale
    assign: {right: nova, at_office: EM, from: alder, to: birch}
expect:
  - legal_effect: {of: sale, in: [EM], not_in: [AU, RU]}
  - at_end: {right: nova, at_offices: [AU], owner_in_law: birch}
  - at_end: {right: nova, at_offices: [RU], owner_in_law: alder}
ask:
  - legal_effect: sale
  - owner: nova
