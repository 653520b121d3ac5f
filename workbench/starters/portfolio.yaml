ipchain: 1
title: $title
description: >-
  Acacia assigns its mark to Baobab.
  Switch on the resale, or ask about Acacia instead.
offices: [$office, $second, $third]
parties:
  acacia: {name: Acacia (invented), home: $office}
  baobab: {name: Baobab (invented), home: $office}

steps:
  - id: filing
    at: 2026-01-14 12:00
    register: {right: mark, kind: trade-mark, at_office: $office, owner: acacia, words: $name, nice_classes: [9]}
  - id: sale
    at: 2027-01-14 12:00
    assign: {right: mark, at_office: $office, from: acacia, to: baobab}
  - id: resale
    at: 2028-01-14 12:00
    assign: {right: mark, at_office: $office, from: baobab, to: acacia}

switched_off: [resale]
ask:
  portfolio: {party: baobab, at_office: $office}
