"""A scenario in which Byzantine behaviour violates an invariant."""

LIE = """\
ipchain: 1
title: The leader lies under Raft
duration: 20 s
seed: 1
offices:
  QM: {name: Meridia, near: EM}
  QN: {name: Norland, near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana, near: KR}
  QX: {name: Examplia, near: SG}
consensus: {model: raft, first_leader: QX, commit_notice: no}
load:
  - {id: filings, register: {kind: patent}, rate: 2 / s, share: equal}
faults:
  - {id: lie, at: 10 s, for: 5 s, byzantine: {office: QX, behaviour: equivocate}}
expect:
  - {id: up, at_end: {office: QM, state: up}}
"""
