# To change this scenario: ipchain scenarios copy race-for-a-mark
ipchain: 1
title: Is the earlier of two rival assignments of a mark committed, if two offices receive them 50 ms apart?
description: >
  Lumen sells one mark twice: to Daintree at Pacifica, and 50 ms later to Umbra at Examplia, half a world away.
  Either office is the first leader. The ledger commits whichever it orders first, and refuses the other.
  Under Tendermint and authority rotation the leader changes with every block, so the winner depends on whose turn it
  is. Who prevails in law is another question: see 'double-sale'.
  Everything here is simulated and has no legal effect; the offices are invented.
tags: [comparison, consensus, transfer, trade-mark]
duration: 15 s

offices:
  QM: {name: Meridia, near: GB}
  QN: {name: Norland, near: US}
  QP: {name: Pacifica, near: JP}
  QX: {name: Examplia, near: EM}
parties:
  Lumen: {}
  Daintree: {}
  Umbra: {}
network: {profile: geographic, jitter: 10 %}

variants:
  consensus:
    raft-qp: {protocol: raft, first_leader: QP}
    raft-qx: {protocol: raft, first_leader: QX}
    pbft-qp: {protocol: pbft, first_leader: QP}
    pbft-qx: {protocol: pbft, first_leader: QX}
    hotstuff-qp: {protocol: hotstuff, first_leader: QP}
    hotstuff-qx: {protocol: hotstuff, first_leader: QX}
    tendermint-qp: {protocol: tendermint, first_leader: QP}
    tendermint-qx: {protocol: tendermint, first_leader: QX}
    authority-qp: {protocol: authority, first_leader: QP}
    authority-qx: {protocol: authority, first_leader: QX}
    hub-qp: {protocol: hub, first_leader: QP}
    hub-qx: {protocol: hub, first_leader: QX}

compare:
  axes:
    consensus: [raft-qp, raft-qx, pbft-qp, pbft-qx, hotstuff-qp, hotstuff-qx, tendermint-qp, tendermint-qx,
      authority-qp, authority-qx, hub-qp, hub-qx]
  labels:
    consensus:
      raft-qp: Raft led by Pacifica
      raft-qx: Raft led by Examplia
      pbft-qp: PBFT led by Pacifica
      pbft-qx: PBFT led by Examplia
      hotstuff-qp: HotStuff led by Pacifica
      hotstuff-qx: HotStuff led by Examplia
      tendermint-qp: Tendermint starting at Pacifica
      tendermint-qx: Tendermint starting at Examplia
      authority-qp: authority rotation starting at Pacifica
      authority-qx: authority rotation starting at Examplia
      hub-qp: a central database at Pacifica
      hub-qx: a central database at Examplia
  seeds: 1-20
  metrics: [overtaken_by.max]

steps:
  - at: 2 s
    label: Lumen files the mark NOVA
    register: {right: nova, kind: trade-mark, at_office: QP, words: NOVA, owner: Lumen}
  - label: Lumen also files NOVA at Examplia
    extend: {right: nova, at_office: QP, to: [QX], route: direct}
  - id: earlier
    at: 10 s
    label: Lumen assigns NOVA to Daintree at Pacifica
    assign: {right: nova, at_office: QP, from: Lumen, to: Daintree}
  - id: later
    at: 10 s 50 ms
    label: Lumen also assigns NOVA to Umbra, at Examplia
    assign: {right: nova, at_office: QX, from: Lumen, to: Umbra}

expect:
  - id: the-earlier-request-wins-at-the-leader
    at_end: {right: nova, owner: Daintree}
    where: {consensus: [raft-qp, pbft-qp, hotstuff-qp, hub-qp]}
    workstream: use-cases
  - id: the-later-request-wins-at-the-leader
    at_end: {right: nova, owner: Umbra}
    where: {consensus: [raft-qx, pbft-qx, hotstuff-qx, hub-qx]}
    workstream: use-cases
    why: The earlier request needs more than 50 ms to reach the leader
  - id: the-loser-is-refused
    limit: {metric: refusal_rate, of: assign, exactly: 50 %}
    workstream: regulation
  - id: all-offices-show-the-same-winner
    always: one-owner
    workstream: technical-standards
  - id: each-office-keeps-its-own-order
    always: office-order
    workstream: technical-standards
    why: The order within an office is guaranteed; the order across offices is not

ask:
  outcome: earlier
