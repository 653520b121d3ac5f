# To change this scenario: ipchain scenarios copy ailing-computers
ipchain: 1
title: Does a register survive offices whose disk is full or whose clock is wrong?
description: >
  Four offices keep one register. The clock of the one that leads goes a minute ahead:
  the others sign nothing from a time that has not come yet, and let another one lead.
  Later the disk of an office is full. It stops before it could say anything that it has not written down,
  and starts again when there is room.
  Everything here is simulated and has no legal effect.
  Since law 2026-12, the entry at JPO makes the transfer; under 2026-11 it only bound third parties.
tags: [basics, disk, clock]
seed: 1
duration: 4 min 30 s

# ---- who takes part ---------------------------------------------------------
offices: [AU, EM, JP, RU]          # IP Australia, EUIPO, Japan, Rospatent

parties:
  aurora: {name: Aurora Foods (invented),    home: EM}
  kaze:   {name: Kaze Instruments (invented), home: JP}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: pbft                      # with raft the leader is believed whatever its clock says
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
    at: 2 min 50 s                 # while the disk of RU is full
    say: Kaze sells the mark to Aurora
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
  - id: wrong-clock
    at: 1 min
    for: 60 s
    say: The clock of the leading office goes a minute ahead
    skew: {office: leader, by: +1 min}

  - id: full-disk
    at: 2 min 30 s
    for: 60 s
    say: The disk of Rospatent is full
    disk: {office: RU, what: full}     # with '--transport mqtt' its process may write nothing more

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: nothing-lost
    workstream: regulation
    why: An office says nothing that its disk does not have

  - id: same-ledger
    always: same-ledger
    workstream: technical-standards

  - id: another-one-leads
    limit: {metric: leader_changes, at_least: 1}
    severity: should               # raft, authority and the hub believe a leader whatever its clock says
    workstream: technical-standards
    why: If the wrong clock was not noticed, this run did not test what it says

  - id: sale-goes-through
    outcome: {step: sale, is: final}
    within: 30 s
    workstream: use-cases

  - id: registers-agree-again
    eventually: {same_ledger: all}
    after: full-disk ends
    within: 60 s
    workstream: technical-standards

  - id: the-end-of-the-story
    at_end: {right: kaze-mark, owner: aurora, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: nothing-lost
