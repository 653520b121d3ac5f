ipchain: 1
title: A leader lies while the offices trade and vote
duration: 90 s
offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QX: {name: Examplia, near: SG}
consensus: {model: pbft, first_leader: QX, block_interval: 1 s}
parties:
  ann: {name: Ann (invented), home: QM}
  bob: {name: Bob (invented), home: QN}
load:
  - {id: filings, register: {kind: patent}, rate: 1 / s, share: equal, until: 70 s}
steps:
  - {id: filing, at: 5 s, register: {right: chair, kind: design, at_office: QM, owner: ann}}
  - {id: sale, at: 22 s, assign: {right: chair, at_office: QM, from: ann, to: bob}}
  - {id: suspend, at: 24 s, propose: {at_office: QM, decision: suspend-office, office: QX, voting_period: 30 s}}
  - {id: ballots, vote: {proposal: suspend, ballots: {QM: yes, QN: yes, QP: yes, QX: no}}}
faults:
  - {id: lie, at: 20 s, for: 40 s, byzantine: {office: QX, behaviour: equivocate}}
expect:
  - {id: one-ledger, always: same-ledger}
  - {id: sold, outcome: {step: sale, is: final}}
  - {id: suspended, decision: {proposal: suspend, is: adopted}}
