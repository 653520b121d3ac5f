ipchain: 1
title: $title
description: >-
  Four offices share a ledger under Raft, and one is cut off.
  Switch on a crash or a dishonest leader to see whether the copies stay consistent.
offices:
  $office: {}
  $second: {}
  $third: {}
  QX: {name: Examplia, near: SG}
duration: 1 min 30 s

load:
  - {id: filings, register: {kind: trade-mark}, rate: 30 / min}

faults:
  - {id: dishonest-leader, at: 5 s, for: 10 s, byzantine: {office: QX, behaviour: equivocate}}
  - {id: outage, at: 20 s, for: 20 s, partition: {isolate: $office}}
  - {id: crash, at: 50 s, for: 10 s, crash: $office}

consensus: {protocol: raft, first_leader: QX}
switched_off: [dishonest-leader, crash]
ask:
  always: agreement
