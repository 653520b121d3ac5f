# To change this scenario: ipchain scenarios copy two-votes
ipchain: 1
title: Can four of seven offices suspend another?
description: >
  Seven invented offices share a ledger, and their votes are weighted.
  Four of them suspend Examplia: they are four of seven, and hold 80 of 100 votes.
  While it is suspended, Examplia's entries are refused, but it keeps its votes.
  Meridia's motion to increase its own weight is rejected, and one ballot on it comes too late.
  Then all offices vote to readmit Examplia.
  Everything here is simulated and has no legal effect.
tags: [governance]
calendar: 2026-03-02
duration: 6 min

offices:                                # QM to QY are free for invented offices
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
  QS: {name: Sahelia,  near: MA}
  QT: {name: Tropica,  near: BR}
  QX: {name: Examplia, near: SG}

parties:
  aurora: {name: Aurora Foods (invented), home: QX}

# ---- how the offices agree --------------------------------------------------
consensus: raft
governance:
  model: weighted
  quota: 75 %
  quota_of: all                         # abstention and absence count as a no
  weights: {QM: 30, QN: 15, QP: 15, QR: 20, QS: 5, QT: 10, QX: 5}
  voting_period: 1 min

# ---- what happens -----------------------------------------------------------
steps:
  - id: first-filing
    at: 5 s
    label: Aurora files a mark at Examplia
    register: {right: aurora-mark, kind: trade-mark, at_office: QX, owner: aurora, nice_classes: [30]}

  - id: suspend-qx
    at: 20 s
    label: Meridia proposes to suspend Examplia
    propose: {at_office: QM, decision: suspend-office, office: QX}

  - id: ballots                         # decided as soon as 75 votes are for it, before the minute is over
    label: Four offices vote in favour, two against, and one abstains
    vote:
      proposal: suspend-qx
      ballots: {QM: yes, QN: yes, QP: yes, QR: yes, QS: abstain, QT: no, QX: no}

  - id: filing-while-suspended
    at: 1 min
    label: Aurora files another mark at Examplia, which is suspended
    register: {right: aurora-logo, kind: trade-mark, at_office: QX, owner: aurora, nice_classes: [30]}

  - id: more-for-meridia
    at: 1 min 20 s
    label: Meridia asks for 60 votes instead of 30
    propose: {at_office: QM, decision: change-weight, office: QM, weight: 60}

  - id: ballots-on-more                 # the suspended office votes, too
    label: Meridia votes in favour, and three others against
    vote:
      proposal: more-for-meridia
      ballots: {QM: yes, QN: no, QT: no, QX: no}

  - id: late-ballot
    at: 2 min 40 s
    label: Pacifica votes after the voting period has ended
    vote: {proposal: more-for-meridia, ballots: {QP: yes}}

  - id: readmit-qx
    at: 3 min
    label: Tropica proposes to readmit Examplia
    propose: {at_office: QT, decision: readmit-office, office: QX}

  - id: ballots-on-return
    label: All offices vote in favour
    vote:
      proposal: readmit-qx
      ballots: {QM: yes, QN: yes, QP: yes, QR: yes, QS: yes, QT: yes, QX: yes}

  - id: filing-after-return
    at: 4 min
    label: Aurora files a third mark at Examplia
    register: {right: aurora-label, kind: trade-mark, at_office: QX, owner: aurora, nice_classes: [30]}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: four-of-seven-suspend
    decision: {proposal: suspend-qx, is: adopted}
    workstream: governance
    why: The four offices in favour hold 80 of 100 votes, and 75 are needed

  - id: the-suspended-may-not-write
    outcome: {step: filing-while-suspended, is: refused, because: office-suspended}
    workstream: governance

  - id: meridia-gets-no-more
    decision: {proposal: more-for-meridia, is: rejected}
    workstream: governance
    why: 30 votes are against, so at most 70 can be for

  - id: late-is-late
    outcome: {step: late-ballot, is: refused, because: too-late}
    workstream: governance

  - id: everybody-lets-it-back
    decision: {proposal: readmit-qx, is: adopted}
    workstream: governance

  - id: writes-again
    outcome: {step: filing-after-return, is: committed}
    workstream: use-cases

  - id: meridia-can-block-alone
    power: {veto_players: [QM], min_to_decide: 4, max_share: 42 %}
    workstream: governance
    why: Without Meridia, the others hold 70 votes; its share of power is 41 %, of votes 30 %

  - id: decided-quickly
    limit: {metric: decision_time, stat: max, below: 10 s}
    workstream: governance
    severity: should

# ---- what is asked ----------------------------------------------------------
ask:
  decision: suspend-qx
  but_for: ["governance={model: one-office-one-vote, quota: 2/3}"]
