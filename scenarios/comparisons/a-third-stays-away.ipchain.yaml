# To change this scenario: ipchain scenarios copy a-third-stays-away
ipchain: 1
title: What share of the motions lapses when a third of the offices are absent, if absence counts as a no and if it does not?
description: >
  Six invented offices vote on ten motions in each run.
  Each office is absent from one vote in three, and is in favour of nine motions in ten.
  A majority of all offices counts absence as a no, so motions lapse. The same majority of the votes cast decides them,
  but lets a few offices do so. WIPO's General Assembly adds a quorum to two thirds of the votes cast.
  Everything here is simulated and has no legal effect.
tags: [governance, comparison]
duration: 25 s
offices: 6
consensus: {protocol: hub, block_interval: 500 ms}
motions: {rate: 1 / s, arrivals: evenly-spaced, until: 10 s}
voters: {turnout: 2/3, support: 90 %, delay: 1 s}

variants:
  governance:
    two-thirds:      {quota: 2/3, voting_period: 10 s}
    simple-majority: {quota: 1/2, more_than: yes, quota_of: cast, voting_period: 10 s}
    unanimity:       {quota: 100 %, voting_period: 10 s}
    lead-office:     {model: lead-office, lead: QM, voting_period: 10 s}
    two-thirds-cast: {quota: 2/3, quota_of: cast, voting_period: 10 s}
    # WIPO Convention, Article 6(3)(b) and (d), without the written procedure of (c)
    wipo-assembly:   {quota: 2/3, quota_of: cast, participation_quorum: 1/2, voting_period: 10 s}

compare:
  axes:
    governance: [two-thirds, unanimity, simple-majority, two-thirds-cast, wipo-assembly, lead-office]
  labels:
    governance:
      two-thirds: a two-thirds majority of all offices
      unanimity: unanimity of all offices
      simple-majority: a simple majority of the votes cast
      two-thirds-cast: a two-thirds majority of the votes cast
      wipo-assembly: the rule of WIPO's General Assembly
      lead-office: one office deciding alone
  seeds: 1-20
  metrics: [deadlock_rate, decision_time.median, losing_share.mean]
  plots:
    - {x: decision_time.median, y: deadlock_rate}

expect:
  - {id: one-ledger, always: agreement, workstream: governance}
  - id: a-majority-of-the-votes-cast-decides
    limit: {metric: deadlock_rate, at_most: 10 %}
    where: {governance: [simple-majority, two-thirds-cast]}
    why: A motion lapses only if nobody votes.
    workstream: governance
  - id: two-thirds-often-lapses
    limit: {metric: deadlock_rate, at_least: 20 %}
    where: {governance: two-thirds}
    runs: at least 80 %
    why: Four offices must be present and in favour.
    workstream: governance
  - id: unanimity-lapses-more-often
    limit: {metric: deadlock_rate, at_least: 40 %}
    where: {governance: unanimity}
    runs: at least 80 %
    workstream: governance
  - id: the-lead-never-loses
    limit: {metric: losing_share, at_office: QM, at_most: 0 %}
    where: {governance: lead-office}
    workstream: governance

ask:
  metric: deadlock_rate
