# To change this scenario: ipchain scenarios copy who-gains
ipchain: 1
title: Who gains and who loses under each constitution?
description: >
  Five invented offices have weights of 5, 3, 1, 1 and 1, and vote on fifty motions in each run.
  Each office makes up its mind alone, and supports either four motions in five, or every second one.
  The success share counts the motions that end as an office prefers, even if it has no vote.
  With wide support, a small office gets its way less often under unanimity than if the largest office decides alone.
  With even support the order reverses, but by only 1/32, which takes thousands of motions to see.
  Everything here is simulated and has no legal effect.
tags: [governance, comparison]
duration: 8 s
offices:
  QM: {name: Large office QM, near: AU}
  QN: {name: Medium office QN, near: BR}
  QO: {name: Small office QO, near: CA}
  QP: {name: Small office QP, near: CH}
  QQ: {name: Small office QQ, near: CN}
consensus: {protocol: hub, block_interval: 500 ms}
governance: {model: weighted, weights: {QM: 5, QN: 3, QO: 1, QP: 1, QQ: 1}, quota: 2/3, voting_period: 5 s}
motions: {rate: 50 / s, arrivals: evenly-spaced, until: 1 s}

sweep:
  governance: [majority, two-thirds, unanimity, weighted, two-chamber, lead]
  voters.support: [80 %, 50 %]
variants:
  governance:
    lead: {model: lead-office, lead: QM, voting_period: 5 s}

compare:
  labels:
    governance:
      majority: majority
      two-thirds: two thirds
      unanimity: unanimity
      weighted: weighted votes
      two-chamber: two chambers
      lead: the largest decides
    voters: {80: 80 % support, 50: 50 % support}
  seeds: 1-20
  metrics:
    - success_share.mean at_office QM
    - success_share.mean at_office QN
    - success_share.mean at_office QO
    - success_share.mean at_office QP
    - success_share.mean at_office QQ
    - banzhaf at_office QM
    - banzhaf at_office QN
    - banzhaf at_office QO
    - banzhaf at_office QP
    - banzhaf at_office QQ
  plots:
    - {x: voters, y: success_share.mean at_office QO}

expect:
  - {id: one-ledger, always: agreement, workstream: governance}
  - id: every-office-succeeds-sometimes
    limit: {metric: success_share, above: 0 %}
    why: Even an office without a vote often agrees with those who decide.
    workstream: governance
  - id: equal-votes-give-equal-power
    limit: {metric: banzhaf, at_office: QO, exactly: 1/5}
    where: {governance: [majority, two-thirds, unanimity]}
    workstream: governance
  - id: weights-leave-little-power
    limit: {metric: banzhaf, at_office: QO, exactly: 1/19}
    where: {governance: weighted}
    why: A small office decides only if the largest and the two other small offices agree, and the second largest does not.
    workstream: governance
  - id: the-lead-always-gets-its-way
    limit: {metric: success_share, at_office: QM, at_least: 100 %}
    where: {governance: lead}
    workstream: governance

ask:
  metric: success_share.mean at_office QO
