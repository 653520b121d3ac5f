# To change this scenario: ipchain scenarios copy basic-mark-falls
ipchain: 1
title: After the basic mark has ceased, does an office that is cut off still accept a certificate for the mark?
description: >
  An EU application is the basis for Madrid designations of Japan and the United States, and is
  refused a year later (central attack). The designations end in the same block, but JPO is cut off
  and still treats its own certificate as current. The holder then transforms the US designation into
  a national application, and keeps its date. Everything here is simulated and has no legal effect.
tags: [trade-mark, madrid, partition]
calendar: 2026-01-13
duration: 2 min

offices: [EM, JP, US]
parties:
  lumen: {name: Lumen Lamps (invented), home: EM}
  umbra: {name: Umbra Shades (invented), home: EM}

steps:
  - at: 5 s
    label: Lumen applies for an EU mark
    register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [11]}
  - {label: Lumen designates Japan and the United States, extend: {right: nova, at_office: EM, to: [JP, US], route: madrid}}
  - {label: Umbra opposes the basic application, oppose: {right: nova, at_office: EM, by: umbra}}
  - {id: extract, at: 15 s, label: JPO certifies the mark, certify: {right: nova, at_office: JP}}
  - {at: 25 s, label: A year passes, jump: 1 year}
  - {id: basic-mark-refused, label: EUIPO upholds the opposition, decide: {right: nova, at_office: EM, upheld: yes}}
  - id: while-cut-off
    label: JPO, which is cut off, verifies the certificate
    verify: {certificate_of: extract, at_office: JP}
  - id: transformation
    label: Lumen transforms its US designation into a national application
    register: {right: nova-us, kind: trade-mark, at_office: US, owner: lumen, words: NOVA, nice_classes: [11],
      transforms: nova}
  - {id: afterwards, at: 90 s, label: JPO verifies the certificate again, verify: {certificate_of: extract, at_office: JP}}

faults:
  - {id: japan-cut-off, at: 20 s, for: 1 min, label: JPO is cut off, partition: {isolate: JP}}

expect:
  - {id: alive-while-cut-off, outcome: {step: while-cut-off, is: valid}, workstream: technical-standards}
  - id: until-the-line-is-back
    eventually: {converged: all}
    after: japan-cut-off ends
    within: 10 s
    workstream: technical-standards
  - {id: ended-afterwards, outcome: {step: afterwards, is: outdated, because: right-ended}, workstream: use-cases}
  - id: designations-fall
    at_end: {right: nova, status: cancelled, at_offices: [JP, US]}
    workstream: regulation
    why: Madrid Protocol Art. 6(3)
  - id: date-is-kept
    priority_date: {right: nova-us, day: 2026-01-13}
    workstream: regulation
    why: Madrid Protocol Art. 9quinquies
ask:
  outcome: while-cut-off
  but_for: [japan-cut-off, central=EM]
