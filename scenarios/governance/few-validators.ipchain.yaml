# To change this scenario: ipchain scenarios copy few-validators
ipchain: 1
title: How long does a filing wait if three of twenty offices crash, and they are among the seven validators?
description: >
  Twenty offices file and vote, but only seven of them, the validators, order the
  ledger. Morocco is not a validator, and its first filing is committed. Then three
  validators crash. Seventeen offices are still up, but the other members cannot
  stand in for a validator. Everything here is simulated and has no legal effect.
tags: [governance, consensus]
duration: 60 s
offices: [AU, BR, CA, CH, CN, DE, EE, EM, FR, GB, IN, IT, JP, KR, LT, MA, MT, MX, SG, US]
parties:
  aurora: {name: Aurora Foods (invented), home: MA}

consensus:
  protocol: pbft
  validators: [AU, BR, CN, EM, JP, KR, US]  # the validators: five of them must confirm each entry
governance:
  members: all                             # who files and votes

steps:
  - id: first-filing
    at: 5 s
    label: Aurora files a mark in Morocco
    register: {right: aurora-mark, kind: trade-mark, at_office: MA, owner: aurora, nice_classes: [30]}

  - id: second-filing
    at: 20 s
    label: Aurora files a second mark in Morocco
    register: {right: nova-mark, kind: trade-mark, at_office: MA, owner: aurora, nice_classes: [30]}

faults:
  - id: three-stop
    at: 15 s
    for: 35 s
    label: The validators of Japan, Korea and the United States crash
    crash: [JP, KR, US]

expect:
  - id: a-member-files-without-ordering
    outcome: {step: first-filing, is: committed}
    workstream: governance

  - id: all-wait-for-the-validators
    limit: {metric: commit_latency, stat: max, at_least: 30 s}
    workstream: technical-standards
    why: Four validators are left, and five must confirm

  - id: the-waiting-filing-is-entered
    outcome: {step: second-filing, is: committed}
    workstream: use-cases

  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: the-validators-cannot-decide-alone
    power: {min_to_decide: 14}
    workstream: governance
    why: Every member has a vote, whether or not it is a validator

ask:
  metric: {name: commit_latency, stat: max}
  but_for: [consensus.validators=all]
