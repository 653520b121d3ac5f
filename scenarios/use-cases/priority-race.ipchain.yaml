# To change this scenario: ipchain scenarios copy priority-race
ipchain: 1
title: Does a cut line cost an applicant the priority, if the ledger dates by order?
description: >
  A mark and a patent are filed first in Australia, and elsewhere shortly before the priority
  period is over: two days before for the mark (six months), three days before for the patent
  (twelve months). When the mark is filed in Japan, the line to Japan is down. The office has
  it in hand in time, but the ledger takes it only when the line is up again, and by then the
  last day has passed. This consortium dates by order, so the claim is late; with
  '--set dated_by=receipt' it is in time. Everything here is simulated and has no legal effect.
tags: [trade-mark, patent, priority, partition, deadline]
seed: 3
calendar: 2026-01-15
dated_by: order                    # an act counts from the ledger's day; the default is 'receipt'
duration: 6 min

# ---- who takes part ---------------------------------------------------------
offices: [AU, JP, CN, EM]

parties:
  wombat: {name: Wombat Tools (invented), home: AU}
  other:  {name: Everyday Filer (invented), home: CN}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: raft                      # tolerates 1 stopped office out of 4; pbft: 1 stopped or dishonest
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
    say: Wombat files its mark in Australia on 15 January; the priority period ends on Wednesday 15 July
    why: Paris Convention Art. 4C(1), six months for marks
    register: {right: wombat-au, kind: trade-mark, at_office: AU, owner: wombat, words: WOMBAT, nice_classes: [8]}
  - id: first-patent
    say: Wombat files a patent in Australia on the same day; the priority period ends on Friday 15 January 2027
    why: Paris Convention Art. 4C(1), twelve months for patents
    register: {right: drill-au, kind: patent, at_office: AU, owner: wombat, words: Drill}

  - id: nearly-six-months
    say: Nearly six months go by
    jump: 5 months 28 days         # 13 July 2026, two days to go
  - id: mark-at-em
    say: Wombat files the mark at EUIPO and claims the priority
    register: {right: wombat-em, kind: trade-mark, at_office: EM, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-cn
    say: Wombat files the mark at CNIPA and claims the priority
    register: {right: wombat-cn, kind: trade-mark, at_office: CN, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}
  - id: mark-at-jp
    at: 1 min 5 s                  # the line to JP is down (see faults)
    say: Wombat files the mark at JPO and claims the priority, two days before the end, while the line is down
    register: {right: wombat-jp, kind: trade-mark, at_office: JP, owner: wombat, words: WOMBAT, nice_classes: [8],
      priority_of: wombat-au}

  - id: three-days
    at: 1 min 30 s                 # without the fault, the ledger would have had the filing long ago
    say: Three days pass while the line is down, and the last day with them
    jump: 3 days                   # 16 July 2026
  - id: everyday-filing
    say: Elsewhere business goes on, and the ledger's date with it
    register: {right: everyday, kind: trade-mark, at_office: CN, owner: other, words: EVERYDAY, nice_classes: [9]}

  - id: nearly-a-year
    after: mark-at-jp
    say: Half a year later the patent is due
    jump: 5 months 27 days         # 12 January 2027, month 11.9
  - id: patent-at-jp
    say: Wombat files the patent at JPO and claims the priority; the line is up
    register: {right: drill-jp, kind: patent, at_office: JP, owner: wombat, words: Drill, priority_of: drill-au}
  - id: patent-at-cn
    say: Wombat files the patent at CNIPA and claims the priority
    register: {right: drill-cn, kind: patent, at_office: CN, owner: wombat, words: Drill, priority_of: drill-au}
  - id: too-late-by-itself
    say: Four days later the priority period of the patent is over
    jump: 4 days                   # 16 January 2027
  - id: patent-too-late
    say: A further claim, handed in too late, fails, though no line is down
    register: {right: drill-cn-late, kind: patent, at_office: CN, owner: wombat, words: Drill, priority_of: drill-au}

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: japan-cut-off
    at: 1 min
    for: 1 min
    say: The line to Japan is down; the office goes on taking filings
    partition: {isolate: JP}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: em-in-time
    outcome: {step: mark-at-em, is: final}
    within: 10 s
    workstream: use-cases

  - id: cn-in-time
    outcome: {step: mark-at-cn, is: final}
    within: 10 s
    workstream: use-cases

  - id: jp-waits-for-the-line
    limit: {metric: final_entries, at_office: JP, exactly: 0}
    during: japan-cut-off
    workstream: governance
    why: An office alone may take filings, but may not make them final

  - id: jp-loses-the-priority
    outcome: {step: mark-at-jp, is: final, because: priority-too-late}
    workstream: regulation
    why: This ledger counts by order; the filing stands, and only the earlier date is lost

  - id: patents-in-time
    outcome: {step: patent-at-jp, is: final}
    within: 10 s
    workstream: use-cases

  - id: patents-in-time-at-cn
    outcome: {step: patent-at-cn, is: final}
    within: 10 s
    workstream: use-cases

  - id: late-is-late
    outcome: {step: patent-too-late, is: final, because: priority-too-late}
    workstream: regulation

  - id: registers-agree-again
    eventually: {same_ledger: all}
    after: japan-cut-off ends
    within: 30 s
    workstream: technical-standards

  - id: nothing-lost
    always: nothing-lost
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  ranks_from: wombat-jp
  but_for: [japan-cut-off, dated_by=receipt, central=AU]
