ipchain: 1
title: A non-validator loses one message while blocks are full
description: >
  QQ is cut off for 200 ms, just as it files. The ledger keeps up with QN's load, but every block is full.
  QQ must send its entry again before the load ends.
duration: 90 s
offices: 5
parties: [Ann]
consensus: {protocol: raft, first_leader: QM, validators: [QM, QN, QO, QP], relay_to: members, block_size: 1}
governance: {members: all}
network: {delay: 20 ms}
load:
  - {rate: 1 / s, at_offices: [QN], arrivals: evenly-spaced, until: 80 s}
steps:
  - {id: filing, at: 10 s, register: {right: nova, kind: trade-mark, at_office: QQ, owner: Ann}}
faults:
  - {at: 9.9 s, for: 200 ms, partition: {isolate: QQ}}
expect:
  - {outcome: {step: filing, is: committed}, within: 15 s}
