# To change this scenario: ipchain scenarios copy one-ballot
ipchain: 1
title: Can a single vote suspend an office when the others are absent?
description: >
  Seven invented offices decide by two thirds of the votes cast, and half of them must be present.
  Meridia proposes to suspend Examplia, and no other office votes.
  On a second motion two offices vote in favour, one votes against and one abstains, which makes the quorum.
  The quorum is that of the Madrid Assembly, without its written procedure.
  Everything here is simulated and has no legal effect.
tags: [governance]
calendar: 2026-03-02
duration: 3 min

offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
  QS: {name: Sahelia,  near: MA}
  QT: {name: Tropica,  near: BR}
  QX: {name: Examplia, near: SG}

# ---- how the offices agree --------------------------------------------------
consensus: raft
governance:
  quota: 2/3
  quota_of: cast
  participation_quorum: 1/2             # an abstaining office counts as present
  voting_period: 1 min

# ---- what happens -----------------------------------------------------------
steps:
  - id: suspend-qx
    at: 10 s
    label: Meridia proposes to suspend Examplia
    propose: {at_office: QM, decision: suspend-office, office: QX}

  - id: lone-ballot
    label: Only Meridia votes
    vote: {proposal: suspend-qx, ballots: {QM: yes}}

  - id: suspend-qt
    at: 90 s
    label: Norland proposes to suspend Tropica
    propose: {at_office: QN, decision: suspend-office, office: QT}

  - id: four-ballots
    label: Two offices vote in favour, one against, and one abstains
    vote: {proposal: suspend-qt, ballots: {QN: yes, QP: yes, QT: no, QS: abstain}}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: one-ballot-lapses
    decision: {proposal: suspend-qx, is: lapsed}
    workstream: governance
    why: One office of seven is present, and four must be

  - id: two-of-seven-decide
    decision: {proposal: suspend-qt, is: adopted}
    workstream: governance
    why: Four offices are present, and two of the three votes cast are for it

  - id: four-must-take-part
    power: {min_to_decide: 4}
    workstream: governance

  - id: nobody-blocks-alone
    power: {veto_players: none, min_to_block: 3}
    workstream: governance

  - id: the-count-is-right
    always: decisions-follow-from-ballots
    workstream: technical-standards

# ---- what is asked ----------------------------------------------------------
ask:
  decision: suspend-qx
  but_for: ["governance.participation_quorum=0"]
