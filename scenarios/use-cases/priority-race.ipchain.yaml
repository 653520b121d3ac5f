# To change this scenario: ipchain scenarios copy priority-race
ipchain: 1
title: What happens to a priority claim at an office that is cut off, if the date of entry counts?
description: >
  A mark and a patent application are filed first in Australia, and elsewhere shortly
  before the priority period ends: two days before for the mark (six months), three days
  before for the patent (twelve months). JPO receives the mark in time, but is cut off, and
  the application reaches the ledger only after the last day. Here an act counts from its
  date of entry, so the priority claim is late; with '--set dated_by=receipt' it
  is in time. Everything here is simulated and has no legal effect.
tags: [trade-mark, patent, priority, partition, deadline]
seed: 3
calendar: 2026-01-15
dated_by: order                    # an act counts from its entry; the default is 'receipt'
duration: 6 min

# ---- who takes part ---------------------------------------------------------
offices: [AU, JP, CN, EM]

parties:
  wombat: {name: Wombat Tools (invented), home: AU}
  other:  {name: Everyday Filer (invented), home: CN}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 1 crashed office out of 4; pbft: 1 crashed or Byzantine
  block_interval: 1 s
  first_leader: AU
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: first-mark
    at: 5 s
    label: Wombat files its mark in Australia on 15 January; the priority period ends on Wednesday 15 July
    why: Paris Convention Art. 4C(1), six months for marks
    register: {right: wombat-au, kind: trade-mark, at_office: AU, owner: wombat, words: WOMBAT, nice_classes: [8]}
  - id: first-patent
    label: Wombat also files a patent application in Australia; the priority period ends on Friday 15 January 2027
    why: Paris Convention Art. 4C(1), twelve months for patents
    register: {right: drill-au, kind: patent, at_office: AU, owner: wombat, words: Drill}

  - id: nearly-six-months
    label: Nearly six months pass
    jump: 5 months 28 days         # 13 July 2026, two days to go
  - id: mark-at-em
    label: Wombat files the mark at EUIPO and claims priority
    register: {right: wombat-em, kind: trade-mark, at_office: EM, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-cn
    label: Wombat files the mark at CNIPA and claims priority
    register: {right: wombat-cn, kind: trade-mark, at_office: CN, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-jp
    at: 1 min 5 s                  # JP is cut off (see faults)
    label: Wombat files the mark at JPO, which is cut off, and claims priority two days before the period ends
    register: {right: wombat-jp, kind: trade-mark, at_office: JP, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}

  - id: three-days
    at: 1 min 30 s                 # without the fault, the ledger would have had the filing long ago
    label: Three days pass while JPO is cut off, and the priority period ends
    jump: 3 days                   # 16 July 2026
  - id: everyday-filing
    label: A filing at CNIPA advances the ledger's date
    register: {right: everyday, kind: trade-mark, at_office: CN, owner: other, words: EVERYDAY, nice_classes: [9]}

  - id: nearly-a-year
    after: mark-at-jp
    label: Half a year later the patent's priority period is about to end
    jump: 5 months 27 days         # 12 January 2027, month 11.9
  - id: patent-at-jp
    label: Wombat files the patent application at JPO, which is connected again, and claims priority
    register: {right: drill-jp, kind: patent, at_office: JP, owner: wombat, words: Drill, priority_of: drill-au}
  - id: patent-at-cn
    label: Wombat files the patent application at CNIPA and claims priority
    register: {right: drill-cn, kind: patent, at_office: CN, owner: wombat, words: Drill, priority_of: drill-au}
  - id: too-late-by-itself
    label: Four days later the priority period of the patent is over
    jump: 4 days                   # 16 January 2027
  - id: patent-too-late
    label: A further priority claim is filed too late, without any outage
    register: {right: drill-cn-late, kind: patent, at_office: CN, owner: wombat, words: Drill, priority_of: drill-au}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: japan-cut-off
    at: 1 min
    for: 1 min
    label: JPO is cut off, but still receives filings
    partition: {isolate: JP}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: em-in-time
    outcome: {step: mark-at-em, is: committed}
    within: 10 s
    workstream: use-cases

  - id: cn-in-time
    outcome: {step: mark-at-cn, is: committed}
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

  - id: patents-in-time
    outcome: {step: patent-at-jp, is: committed}
    within: 10 s
    workstream: use-cases

  - id: patents-in-time-at-cn
    outcome: {step: patent-at-cn, is: committed}
    within: 10 s
    workstream: use-cases

  - id: late-is-late
    outcome: {step: patent-too-late, is: committed, because: priority-too-late}
    workstream: regulation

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
  but_for: [japan-cut-off, dated_by=receipt, central=AU]
