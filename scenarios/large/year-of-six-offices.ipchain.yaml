# To change this scenario: ipchain scenarios copy year-of-six-offices
# No statement by any office. Patent applications in 2016, by WIPO's World Intellectual Property Indicators 2017 and the
# DPMA's Annual Report 2016: CN 1.34 million, US 605,571, JP 318,381, KR 208,830, EP 159,358, DE 67,898. The rates are a
# hundredth of these. Assumed: an even flow by day and night, one entry for an application, the outages and the vote.
ipchain: 1
title: How long do filings wait over a whole year on a ledger of six patent offices?
description: >
  Six patent offices put a hundredth of their applications of 2016 on one ledger, about 27,000
  in a year. In the first week the leader crashes, an office is cut off, and the offices vote.
  Two more offices crash later. Everything here is simulated and has no legal effect.
tags: [consensus]
duration: 366 days
skip_quiet: yes
offices: [CN, US, JP, KR, EP, DE]
consensus: {protocol: raft, first_leader: EP}

load:
  - {id: china, register: {kind: patent}, at_offices: [CN], rate: 36.7 / day, until: 365 days}
  - {id: united-states, register: {kind: patent}, at_offices: [US], rate: 16.6 / day, until: 365 days}
  - {id: japan, register: {kind: patent}, at_offices: [JP], rate: 8.7 / day, until: 365 days}
  - {id: korea, register: {kind: patent}, at_offices: [KR], rate: 5.7 / day, until: 365 days}
  - {id: europe, register: {kind: patent}, at_offices: [EP], rate: 4.4 / day, until: 365 days}
  - {id: germany, register: {kind: patent}, at_offices: [DE], rate: 1.9 / day, until: 365 days}

steps:
  - id: new-schema
    at: 4 days
    label: Japan proposes schema 2
    propose: {at_office: JP, decision: upgrade, version: schema 2}

  - id: ballots
    label: Five offices vote in favour
    vote: {proposal: new-schema, ballots: {CN: yes, US: yes, JP: yes, KR: yes, EP: yes}}

faults:
  - id: leader-stops
    at: 1 day
    for: 6 h
    label: The leader is down for six hours
    crash: [EP]

  - id: line-is-cut
    at: 2 days
    for: 2 h
    label: Germany is cut off for two hours
    partition: {isolate: DE}

  - {id: china-stops, at: 120 days, for: 4 h, crash: [CN], label: CNIPA is down for four hours}
  - {id: united-states-stop, at: 250 days, for: 12 h, crash: [US], label: USPTO is down for half a day}

expect:
  - id: entered-within-seconds
    limit: {metric: commit_latency, stat: p95, at_most: 2 s}
    workstream: use-cases
    why: Only a request at an office that is down or cut off has to wait

  - id: all-agree-after-each-outage
    always: liveness
    workstream: technical-standards
    why: Five of six are a majority, so the ledger keeps running

  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: nothing-is-lost
    always: durability
    workstream: technical-standards

  - id: the-schema-is-adopted
    decision: {proposal: new-schema, is: adopted}
    workstream: governance

ask:
  metric: {name: commit_latency, stat: p95}
