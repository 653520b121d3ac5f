ipchain: 1
title: $title
description: >-
  Acacia licenses its mark to Baobab for three years.
  Switch on the early termination, or change the date in the question.
offices: [$office, $second, $third]
parties:
  acacia: {name: Acacia (invented), home: $office}
  baobab: {name: Baobab (invented), home: $office}

steps:
  - id: filing
    at: 2026-01-14 12:00
    register: {right: mark, kind: trade-mark, at_office: $office, owner: acacia, words: $name, nice_classes: [9]}
  - id: licence
    at: 2027-01-14 12:00
    license: {right: mark, at_office: $office, from: acacia, to: baobab, territory: [$office], term: 3 years}
  - {id: termination, at: 2028-01-14 12:00, end-licence: {right: mark, at_office: $office, licensee: baobab}}

switched_off: [termination]
ask:
  licensees: {right: mark, at_office: $office, as_of: 2029-02-01}
