ipchain: 1
title: Does an office whose record was mended catch up when nobody files anything?
description: EM is down while a mark is registered, finds a damaged record at its start, gets it back, and goes on.
seed: 1
duration: 5 min
offices: [EM, JP, KR]
parties:
  kaze: {name: Kaze Instruments (invented), home: JP}
consensus:
  model: raft
steps:
  - id: first-mark
    at: 10 s
    say: A first mark
    register: {right: first-mark, kind: trade-mark, at_office: JP, owner: kaze, words: FIRST}
  - id: kaze-mark
    at: 40 s
    say: Kaze registers KAZE while EM is down
    register: {right: kaze-mark, kind: trade-mark, at_office: JP, owner: kaze, words: KAZE}
faults:
  - id: rotten-record
    at: 25 s
    for: 10 s
    say: A record on the disk of EM rots
    disk: {office: EM, what: corrupt}
  - id: em-down
    at: 30 s
    for: 30 s
    say: EM is down
    crash: EM
expect:
  - id: same-ledger-again
    eventually: {converged: all}
    after: em-down ends
    within: 60 s
    workstream: technical-standards
  - id: em-knows
    at_end: {right: kaze-mark, owner: kaze, at_offices: all}
    workstream: use-cases
