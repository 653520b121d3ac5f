# To change this scenario: ipchain scenarios copy priority-outage
ipchain: 1
title: What happens to a priority claim in a three-day outage, if the date of entry counts?
description: >
  A mark is filed first in Australia, and at three other offices shortly before the six-month priority
  period ends. JPO receives its application in time, but is cut off from 13 to 16 July, so the application
  reaches the ledger one day late. Here an act counts from its date of entry, so the priority
  is lost; with '--set dated_by=receipt' it is kept. Everything here is simulated and has no legal effect.
tags: [trade-mark, priority, partition, deadline]
dated_by: order                    # an act counts from its entry; the default is 'receipt'

# ---- who takes part ---------------------------------------------------------
offices: [AU, JP, CN, EM]

parties:
  wombat: {name: Wombat Tools (invented), home: AU}

# ---- what happens; times are in UTC -----------------------------------------
steps:
  - id: first-mark
    at: 2026-01-15 02:00
    label: Wombat files its mark in Australia on 15 January; the priority period ends on Wednesday 15 July
    why: Paris Convention Art. 4C(1), six months for marks
    register: {right: wombat-au, kind: trade-mark, at_office: AU, owner: wombat, words: WOMBAT, nice_classes: [8]}
  - id: mark-at-cn
    at: 2026-07-10 03:00
    label: Wombat files the mark at CNIPA and claims priority
    register: {right: wombat-cn, kind: trade-mark, at_office: CN, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-em
    label: Wombat files the mark at EUIPO and claims priority
    register: {right: wombat-em, kind: trade-mark, at_office: EM, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-jp
    at: 2026-07-13 03:00
    label: Wombat files the mark at JPO and claims priority
    register: {right: wombat-jp, kind: trade-mark, at_office: JP, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: japan-cut-off
    at: 2026-07-13
    for: 3 days
    label: JPO is cut off, but still receives filings
    partition: {isolate: JP}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: cn-in-time
    outcome: {step: mark-at-cn, is: committed}
    within: 10 s
    workstream: use-cases

  - id: em-in-time
    outcome: {step: mark-at-em, is: committed}
    within: 10 s
    workstream: use-cases

  - id: jp-waits-for-the-line
    limit: {metric: committed_entries, at_office: JP, exactly: 0}
    during: japan-cut-off
    workstream: governance
    why: An isolated office may receive filings, but may not commit them

  - id: jp-loses-the-priority
    outcome: {step: mark-at-jp, is: committed, because: priority-too-late}
    workstream: regulation
    why: The date of entry counts; the application remains, and only the priority date is lost

  - id: registers-agree-again
    eventually: {converged: all}
    after: japan-cut-off ends
    within: 30 s
    workstream: technical-standards

  - id: nothing-lost
    always: durability
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  priority_date: wombat-jp
  but_for: [japan-cut-off, dated_by=receipt]
