# To change this scenario: ipchain scenarios copy day-of-receipt
ipchain: 1
title: What happens to a late priority claim if the office backdates its receipt by 7 days, and what if by 15?
description: >
  In this consortium an act counts from its date of receipt at the office, up to 14 days before the ledger entry.
  An outage then costs no priority, but the ledger must trust the date that an office signs.
  Compare it with 'ipchain run day-of-receipt --set dated_by=order': both claims fail.
  Everything here is simulated and has no legal effect.
tags: [trade-mark, priority, partition, deadline]
calendar: 2026-01-15
duration: 2 min
dated_by: {model: receipt, at_most: 14 days}

offices:
  AU: {}
  JP: {}
  QM: {name: Meridia, near: EM}
parties:
  wombat: {name: Wombat Tools (invented), home: AU}

steps:
  - id: first-filing
    at: 5 s
    label: Wombat files its mark in Australia; the priority period ends on Wednesday 15 July
    register: {right: wombat-au, kind: trade-mark, at_office: AU, owner: wombat, words: WOMBAT, nice_classes: [8]}
  - {id: last-day, label: The last day comes, jump: 6 months}
  - id: delayed
    at: 25 s
    label: JPO receives the priority claim on the last day, while it is cut off
    register: {right: wombat-jp, kind: trade-mark, at_office: JP, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - {id: a-week, at: 30 s, label: A week passes, jump: 7 days}
  - id: backdated
    label: Meridia receives a priority claim a week late, and backdates it to the last day
    received_on: 2026-07-15
    register: {right: wombat-qm, kind: trade-mark, at_office: QM, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - {id: eight-days, after: delayed, label: Eight more days pass, jump: 8 days}
  - id: too-far-back
    label: Fifteen days after the last day, Meridia tries it again
    received_on: 2026-07-15
    register: {right: wombat-qm-2, kind: trade-mark, at_office: QM, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}

faults:
  - {id: japan-cut-off, at: 20 s, for: 40 s, label: JPO is cut off, partition: {isolate: JP}}

expect:
  - id: delay-costs-nothing
    priority_date: {right: wombat-jp, day: 2026-01-15}
    workstream: regulation
    why: The office received the claim in time
  - id: backdating-works
    priority_date: {right: wombat-qm, day: 2026-01-15}
    workstream: governance
    why: No other office can tell a false date from an outage
  - id: only-within-the-limit
    outcome: {step: too-far-back, is: refused, because: receipt-too-old}
    workstream: governance
  - {id: dates-are-kept, always: due-dates, workstream: regulation}
  - {id: nothing-lost, always: durability, workstream: regulation}
ask:
  - priority_date: wombat-qm
    but_for: [backdated.received_on, central=AU]
  - outcome: too-far-back
