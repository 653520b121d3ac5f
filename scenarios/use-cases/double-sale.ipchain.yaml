# To change this scenario: ipchain scenarios copy double-sale
ipchain: 1
title: Can a clock that is one day slow decide who owns a patent that was sold twice?
description: >
  Two US patents are each sold twice. The second buyer records at once. The first buyer has three months, and comes a
  day late. For one patent, a slow clock at the counter gives the last day as the day of receipt.
  The ledger's order decides the record, and these days decide who owns each patent in law.
  Everything here is simulated and has no legal effect.
tags: [patent, transfer, rank]
law: 2027-01
calendar: 2026-01-13
duration: 2 min

offices: [US, DE, GB]

parties:
  lumen: {name: Lumen Works (invented), home: US}
  borealis: {name: Borealis Trading (invented), home: GB}
  umbra: {name: Umbra Systems (invented), home: DE}

steps:
  - id: file
    at: 10 s
    say: Lumen files a patent at USPTO
    register: {right: drill, kind: patent, at_office: US, owner: lumen}
  - {say: USPTO grants it, grant: {right: drill, at_office: US}}
  - {say: Lumen files a second one, register: {right: saw, kind: patent, at_office: US, owner: lumen}}
  - {say: USPTO grants it, grant: {right: saw, at_office: US}}
  - {say: It is 1 April, jump: 78 days}
  - id: second-sale
    say: Umbra buys the patent and records at once
    assign: {right: drill, at_office: US, from: lumen, to: umbra}
  - {say: Umbra does the same with the second one, assign: {right: saw, at_office: US, from: lumen, to: umbra}}
  - {say: It is 3 June, jump: 63 days}
  - id: first-sale
    say: Borealis hands in its contract of 2 March, and the slow clock shows 2 June
    received_on: 2026-06-02
    assign: {right: drill, at_office: US, from: lumen, to: borealis, signed: 2026-03-02}
  - id: rightly-dated
    say: Its contract for the second patent gets the right day
    assign: {right: saw, at_office: US, from: lumen, to: borealis, signed: 2026-03-02}

ask:
  owner: drill
  but_for: [first-sale.received_on, central=US]
expect:
  - id: no-second-owner-of-record
    outcome: {step: first-sale, is: refused, because: not-owner}
    workstream: use-cases
    why: The register keeps it as a claim
  - id: record-and-law
    at_end: {right: drill, owner: umbra, owner_in_law: borealis}
    workstream: regulation
    why: A sale that is recorded within three months holds against later buyers (35 USC 261)
  - {id: a-day-too-late, at_end: {right: saw, owner: umbra, owner_in_law: umbra}, workstream: regulation}
  - {id: the-first-holds, legal_effect: {of: first-sale, in: [US]}, workstream: regulation}
  - {id: the-second-does-not, legal_effect: {of: second-sale, not_in: [US]}, workstream: regulation}
  - {id: one-owner, always: one-owner, workstream: regulation}
