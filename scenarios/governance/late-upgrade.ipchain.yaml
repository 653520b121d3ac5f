# To change this scenario: ipchain scenarios copy late-upgrade
ipchain: 1
title: How long does a request wait at an office that upgrades late?
description: >
  Five offices adopt a new schema for their entries, as with a new version of WIPO's ST.96.
  Germany installs it two minutes late. It does not guess what the new entries mean: it halts,
  and catches up after its upgrade. Everything here is simulated and has no legal effect.
tags: [governance]
calendar: 2026-03-02
duration: 4 min
offices: [DE, EM, GB, JP, US]
parties:
  aurora: {name: Aurora Foods (invented), home: EM}
  borealis: {name: Borealis Brands (invented), home: DE}

consensus: raft

steps:
  - id: new-schema
    at: 20 s
    label: EUIPO proposes schema 2
    propose: {at_office: EM, decision: upgrade, version: schema 2}

  - id: ballots
    label: Four offices vote in favour
    vote: {proposal: new-schema, ballots: {EM: yes, GB: yes, JP: yes, US: yes}}

  - id: filing
    at: 1 min
    label: Aurora files a mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, nice_classes: [30]}

  - id: sale
    label: Aurora assigns it to Borealis
    assign: {right: aurora-mark, at_office: EM, from: aurora, to: borealis}

  - id: filing-in-germany
    at: 1 min 30 s
    label: Borealis files a mark in Germany, and waits
    register: {right: borealis-mark, kind: trade-mark, at_office: DE, owner: borealis, nice_classes: [25]}

  - id: germany-upgrades
    at: 2 min 20 s
    label: Germany installs schema 2; the others had it in time
    upgrade: {office: DE, version: schema 2}

expect:
  - id: the-schema-is-adopted
    decision: {proposal: new-schema, is: adopted}
    workstream: governance

  - id: nobody-guesses
    always: schema-understood
    workstream: technical-standards
    why: An office that read an unknown code as "unknown" would diverge from the others

  - id: the-others-go-on
    outcome: {step: sale, is: committed}
    within: 10 s
    workstream: use-cases
    why: Four of five are a majority; with three late, the ledger would halt

  - id: the-german-filing-is-entered
    outcome: {step: filing-in-germany, is: committed}
    workstream: use-cases

  - id: germany-knows-the-new-owner
    at_end: {right: aurora-mark, owner: borealis}
    workstream: use-cases

ask:
  metric: {name: commit_latency, stat: max, at_office: DE}
  but_for: [germany-upgrades, central=DE]
