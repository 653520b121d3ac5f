ipchain: 1
title: A non-validator loses one message while the leader's clock is 40 s behind
description: >
  Blocks are nearly empty, and the clock is within the tolerated minute.
  The dates of the blocks must not keep QQ from sending its entry again.
duration: 70 s
offices: 5
parties: [Ann]
consensus: {protocol: raft, first_leader: QM, validators: [QM, QN, QO, QP], relay_to: members}
governance: {members: all}
network: {delay: 20 ms}
load:
  - {rate: 2 / s, at_offices: [QN], arrivals: evenly-spaced, until: 60 s}
steps:
  - {id: filing, at: 10 s, register: {right: nova, kind: trade-mark, at_office: QQ, owner: Ann}}
faults:
  - {at: 3 s, clock_skew: {office: QM, offset: -40 s}}
  - {at: 9.9 s, for: 200 ms, partition: {isolate: QQ}}
expect:
  - {outcome: {step: filing, is: committed}, within: 15 s}
