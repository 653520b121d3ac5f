# To change this scenario: ipchain scenarios copy who-may-join
ipchain: 1
title: Who can veto a new member under unanimity, and is it admitted once a majority is enough?
description: >
  Admission requires unanimity, and Examplia vetoes Rivana. The members then lower the
  requirement to a majority. Meridia and Norland bring in two allies against Examplia's vote,
  and the four of them expel Pacifica, whose vote had made the first admission possible. All
  offices are invented. If Meridia decides alone, as the operator of a central database would,
  Rivana is admitted at the first try. Everything here is simulated and has no legal effect.
tags: [governance, membership]
duration: 3 min

offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QX: {name: Examplia, near: SG}
  QR: {name: Rivana,   near: KR}
  QS: {name: Sahelia,  near: MA}
consensus: {protocol: raft, validators: [QM, QN, QP, QX]}
governance:
  quota: 2/3
  voting_period: 30 s
  decisions: {admit-office: {quota: 100 %}}

steps:
  - {id: first-try, at: 10 s, label: Rivana asks to join, propose: {at_office: QM, decision: admit-office, office: QR}}
  - {label: Only Examplia votes against, vote: {proposal: first-try, ballots: {QM: yes, QN: yes, QP: yes, QX: no}}}
  - id: majority
    at: 30 s
    label: Meridia proposes that a majority is enough for an admission
    propose: {at_office: QM, decision: change-rules, rule: admit-office, becomes: {quota: 51 %}}
  - {label: Three of four vote in favour, vote: {proposal: majority, ballots: {QM: yes, QN: yes, QP: yes}}}
  - {id: rivana, at: 50 s, label: Rivana asks again, propose: {at_office: QM, decision: admit-office, office: QR}}
  - {label: The same three vote in favour, vote: {proposal: rivana, ballots: {QM: yes, QN: yes, QP: yes, QX: no}}}
  - {id: sahelia, at: 80 s, label: Sahelia asks to join, propose: {at_office: QM, decision: admit-office, office: QS}}
  - label: Rivana's vote decides against two of the founders
    vote: {proposal: sahelia, ballots: {QM: yes, QN: yes, QR: yes, QP: no, QX: no}}
  - id: pacifica
    at: 2 min
    label: Meridia proposes to expel Pacifica
    propose: {at_office: QM, decision: expel-office, office: QP}
  - {label: Four of six vote in favour, vote: {proposal: pacifica, ballots: {QM: yes, QN: yes, QR: yes, QS: yes}}}

expect:
  - id: one-no-is-enough
    decision: {proposal: first-try, is: rejected}
    workstream: governance
    why: Under unanimity, every member has a veto
  - {id: the-rule-changes, decision: {proposal: majority, is: adopted}, workstream: governance}
  - {id: rivana-joins, decision: {proposal: rivana, is: adopted}, workstream: governance}
  - {id: sahelia-joins, decision: {proposal: sahelia, is: adopted}, workstream: governance}
  - id: a-founder-is-expelled
    decision: {proposal: pacifica, is: adopted}
    workstream: governance
    why: Two of four founders could expel nobody; with two allies they have two thirds
ask:
  - power: first-try
  - decision: rivana
