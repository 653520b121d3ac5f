ipchain: 1
title: Does a second exclusive licensee of a Chinese mark get a right if it knew of the unrecorded first?
description: |
  In law: it does not. An unrecorded licence yields only to a third party in good faith, so the first prevails.
  Source: Trademark Law (2019) Art. 43(3)
calendar: 2020-01-14
offices: [CN]
parties:
  alder: {name: Alder, home: CN}
  birch: {name: Birch, home: CN}
  cedar: {name: Cedar, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: alder, words: NOVA, nice_classes: [9]}
  - jump: 2024-06-04
  - id: second
    license: {right: nova, at_office: CN, from: alder, to: cedar, territory: [CN], exclusive: yes, notice_of: first}
  - jump: 2024-09-03
  - id: first
    license: {right: nova, at_office: CN, from: alder, to: birch, territory: [CN], exclusive: yes, signed: 2022-06-07}
expect:
  - legal_effect: {of: first, in: [CN]}
  - legal_effect: {of: second, not_in: [CN]}
ask:
  - legal_effect: second
  - legal_effect: first
