# To change this scenario: ipchain scenarios copy broker-outage
ipchain: 1
title: Does a register survive when the broker between the offices fails?
description: >
  Four offices keep one register, and all their messages pass through one broker.
  The broker is down for a minute. Nobody can reach anybody, so nothing can become final,
  and nothing may: requests wait where they were handed in. When the broker is back,
  the offices must find one another by themselves and finish what waited.
  Everything here is simulated and has no legal effect.
  Since law 2026-12, the entry at JPO makes the transfer; under 2026-11 it only bound third parties.
tags: [basics, broker, outage]
seed: 1
duration: 5 min

# ---- who takes part ---------------------------------------------------------
offices: [AU, EM, JP, RU]          # IP Australia, EUIPO, Japan, Rospatent

parties:
  aurora: {name: Aurora Foods (invented),    home: EM}
  kaze:   {name: Kaze Instruments (invented), home: JP}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: raft
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 20 s
    say: Kaze registers the word mark KAZE in Japan
    register:
      right: kaze-mark
      kind: trade-mark
      at_office: JP
      owner: kaze
      words: KAZE
      nice_classes: [9]

  - id: sale
    at: 1 min 20 s                 # twenty seconds into the outage
    say: Kaze sells the mark to Aurora while no message passes
    assign:
      right: kaze-mark
      at_office: JP
      from: kaze
      to: aurora

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 6 / min                  # per office
    at_offices: all

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: outage
    at: 1 min
    for: 60 s
    say: The broker that carries every message is down
    broker: down                   # with '--transport mqtt' the real broker is killed

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: nothing-lost
    workstream: regulation
    why: What was final before the outage is final after it

  - id: same-ledger
    always: same-ledger
    workstream: technical-standards

  - id: the-sale-waits
    limit: {metric: time_to_final, stat: max, at_least: 30 s}
    workstream: use-cases
    why: If nothing had to wait, this run did not test what it says

  - id: sale-goes-through
    outcome: {step: sale, is: final}
    within: 90 s
    workstream: use-cases
    why: A request handed in during the outage is late, not lost

  - id: registers-agree-again
    eventually: {same_ledger: all}
    after: outage ends
    within: 60 s
    workstream: technical-standards

  - id: the-end-of-the-story
    at_end: {right: kaze-mark, owner: aurora, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: nothing-lost
