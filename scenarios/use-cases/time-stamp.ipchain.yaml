# To change this scenario: ipchain scenarios copy time-stamp
ipchain: 1
title: Can a time stamp be verified after the office that issued it has left?
description: >
  An author deposits a manuscript and keeps a copy.
  The key that signed the deposit is replaced, and the office leaves the consortium and closes.
  Years later another office verifies the copy against the hash in its own copy of the ledger.
  A central time-stamping service without replicas would have had to stay open, or to hand over its records.
  Everything here is simulated and has no legal effect.
tags: [work, deposit, membership]
calendar: 2026-03-02
duration: 2 min

offices:
  QM: {name: Meridia, near: CH}
  DE: {}
  GB: {}
  JP: {}
parties:
  ada: {name: Ada Writer (invented), home: QM}
consensus: raft

steps:
  - id: manuscript
    label: Ada deposits a manuscript in Meridia
    deposit: {at_office: QM, by: ada, kind: work, text: It was a bright night at the lighthouse.}
  - {label: The key that signed the deposit is replaced, rotate-key: {at_office: QM}}
  - id: exit
    label: Meridia asks to leave
    propose: {at_office: QM, decision: expel-office, office: QM}
  - label: The others agree
    vote: {proposal: exit, ballots: {DE: yes, GB: yes, JP: yes}}
  - {at: 70 s, jump: 6 years, label: Six years pass}
  - id: dispute
    label: In a dispute, Ada presents her copy to UKIPO
    prove: {contents_of: manuscript, at_office: GB}
  - id: improved-copy
    label: She tries the same with an altered copy
    prove: {contents_of: manuscript, at_office: GB, altered: yes}

faults:
  - {at: 60 s, crash: QM, label: Meridia closes for good}

expect:
  - id: the-stamp-outlives-its-office
    outcome: {step: dispute, is: valid}
    workstream: use-cases
    why: Every office has the hash and its date
  - decision: {proposal: exit, is: adopted}
    workstream: governance
  - outcome: {step: improved-copy, is: invalid}
    workstream: use-cases
    why: An altered text has a different hash
  - outcome: {step: manuscript, is: committed}
    workstream: use-cases
  - eventually: {converged: [DE, GB, JP]}
    workstream: use-cases

ask:
  outcome: dispute
  but_for: [central=QM]
