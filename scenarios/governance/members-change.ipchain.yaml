# To change this scenario: ipchain scenarios copy members-change
ipchain: 1
title: Is a filing still committed after offices have joined and the leader has been expelled?
description: >
  Six invented offices take part, and four of them are members: they vote on motions and validate blocks.
  The members admit Rivana, expel Norland, and then admit Norland again.
  The set of validators changes each time, and the ledger never halts.
  Finally Pacifica, the leader, is expelled and hands over the leadership.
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

parties:
  aurora: {name: Aurora Foods (invented), home: QM}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft
  validators: [QM, QN, QP, QS]          # Rivana and Tropica are observers
  first_leader: QP
governance:
  voting_period: 1 min

# ---- what happens -----------------------------------------------------------
steps:
  - id: admit-rivana
    at: 20 s
    label: Meridia proposes to admit Rivana
    propose: {at_office: QM, decision: admit-office, office: QR}

  - id: ballots-on-rivana
    label: Three members vote in favour
    vote: {proposal: admit-rivana, ballots: {QM: yes, QN: yes, QP: yes}}

  - id: expel-norland
    at: 1 min 20 s
    label: Rivana, now a member, proposes to expel Norland
    propose: {at_office: QR, decision: expel-office, office: QN}

  - id: ballots-on-norland
    label: Four of five vote in favour
    vote: {proposal: expel-norland, ballots: {QM: yes, QP: yes, QR: yes, QS: yes}}

  - id: filing-without-norland
    at: 2 min 10 s
    label: Aurora files a mark at Meridia
    register: {right: aurora-mark, kind: trade-mark, at_office: QM, owner: aurora, nice_classes: [30]}

  - id: norland-returns
    at: 3 min
    label: Sahelia proposes to admit Norland again
    propose: {at_office: QS, decision: admit-office, office: QN}

  - id: ballots-on-return
    label: Three of four vote in favour
    vote: {proposal: norland-returns, ballots: {QM: yes, QR: yes, QS: yes}}

  - id: expel-pacifica
    at: 4 min
    label: Norland proposes to expel Pacifica, the leader
    propose: {at_office: QN, decision: expel-office, office: QP}

  - id: ballots-on-pacifica
    label: All others vote in favour
    vote: {proposal: expel-pacifica, ballots: {QM: yes, QN: yes, QR: yes, QS: yes}}

  - id: filing-after-pacifica
    at: 5 min
    label: Aurora files another mark at Norland
    register: {right: aurora-logo, kind: trade-mark, at_office: QN, owner: aurora, nice_classes: [30]}

# ---- what goes wrong ---------------------------------------------------------
faults:
  - id: norland-stops
    at: 2 min
    crash: QN
    for: 20 s
    label: Norland, which is no longer a member, crashes

# ---- what must hold ---------------------------------------------------------
expect:
  - id: rivana-is-admitted
    decision: {proposal: admit-rivana, is: adopted}
    workstream: governance

  - id: norland-is-expelled
    decision: {proposal: expel-norland, is: adopted}
    workstream: governance
    why: Rivana was admitted a minute ago, and its motion and its ballot count already

  - id: norland-is-back
    decision: {proposal: norland-returns, is: adopted}
    workstream: governance

  - id: pacifica-is-expelled
    decision: {proposal: expel-pacifica, is: adopted}
    workstream: governance

  - id: nobody-waits-for-norland
    outcome: {step: filing-without-norland, is: committed}
    workstream: use-cases
    why: Norland is down, but it is no longer a member

  - id: the-register-goes-on
    outcome: {step: filing-after-pacifica, is: committed}
    workstream: use-cases
    why: The leader has left, and another office takes over without a gap

# ---- what is asked ----------------------------------------------------------
ask:
  outcome: filing-after-pacifica
