ipchain: 1
title: $title
description: >-
  Acacia files its mark abroad shortly before the priority period ends, and claims priority.
  Switch on the network partition to delay that filing.
offices: [$office, $second, $third]
dated_by: order
parties:
  acacia: {name: Acacia (invented), home: $second}

steps:
  - id: first-filing
    at: 2026-01-14 12:00
    register: {right: first-mark, kind: trade-mark, at_office: $second, owner: acacia, words: $name, nice_classes: [9]}
  - id: filing
    at: 2026-07-13 12:00
    register: {right: mark, kind: trade-mark, at_office: $office, owner: acacia, words: $name, nice_classes: [9],
      priority_of: first-mark}

faults:
  - {id: outage, at: 2026-07-13, for: 7 days, partition: {isolate: $office}}

switched_off: [outage]
ask:
  priority_date: {right: mark, at_office: $office}
