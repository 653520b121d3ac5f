# To change this scenario: ipchain scenarios copy customs-asks
ipchain: 1
title: What does an office that is cut off tell customs about a mark that has been surrendered?
description: >
  Twelve offices share a ledger, and customs asks the nearest one. The Swiss office is cut off when a
  German mark is surrendered, and answers at once from its own, stale copy. With 'latest: yes' in the
  query, it would answer only once it is reconnected. Everything here is simulated and has no legal effect.
tags: [trade-mark, query, partition]
calendar: 2026-01-13
duration: 90 s

offices: [DE, CH, EM, FR, GB, IT, PL, NO, US, JP, KR, CN]
parties:
  lumen: {name: Lumen Lamps (invented), home: DE}
  umbra: {name: Umbra Shades (invented), home: DE}

steps:
  - at: 5 s
    label: Lumen files NOVA at DPMA
    register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [11]}
  - {label: A year passes, jump: 1 year}
  - {id: given-up, at: 25 s, label: Lumen surrenders the mark at DPMA, surrender: {right: nova, at_office: DE}}
  - {id: in-france, at: 30 s, label: Customs asks the French office, query: {right: nova, at_office: FR}}
  - {id: at-once, label: Customs asks the Swiss office, query: {right: nova, at_office: CH}}
  - {id: afterwards, at: 70 s, label: Customs asks the Swiss office again, query: {right: nova, at_office: CH}}

faults:
  - {id: swiss-line, at: 20 s, for: 40 s, label: The Swiss office is cut off, partition: {isolate: CH}}

expect:
  - {id: the-mark-has-ended, at_end: {right: nova, status: surrendered}, workstream: regulation}
  - {id: france-answers, outcome: {step: in-france, is: answered}, within: 1 s, workstream: use-cases}
  - id: quick-and-outdated
    outcome: {step: at-once, is: answered}
    within: 1 s
    workstream: use-cases
    why: An office that answers from its own copy cannot know what it has missed
  - id: right-again
    eventually: {converged: all}
    after: swiss-line ends
    within: 10 s
    workstream: technical-standards
    why: The stale answers end when the office has caught up
  - {id: answered-again, outcome: {step: afterwards, is: answered}, within: 1 s, workstream: use-cases}
ask:
  outcome: at-once
  but_for: [swiss-line, at-once.latest=yes, central=DE]
