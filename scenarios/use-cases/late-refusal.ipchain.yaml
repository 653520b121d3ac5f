# To change this scenario: ipchain scenarios copy late-refusal
ipchain: 1
title: Is a mark protected if its refusal was sent in time but reached the ledger late?
description: >
  An international registration designates the EU, Russia and the United States. Rospatent and
  USPTO each find an earlier mark and refuse at once, but their messages are lost for 13 months.
  The refusal period is 18 months at USPTO and 12 at Rospatent. Here a refusal counts from its date
  of entry, not from its dispatch. Everything here is simulated and has no legal effect.
tags: [trade-mark, madrid, partition, deadline]
calendar: 2026-01-13
duration: 2 min

offices: [IB, CH, EM, RU, US]
parties:
  lumen: {name: Lumen Lamps (invented), home: CH}
  umbra: {name: Umbra Shades (invented), home: US}
consensus: {protocol: raft, first_leader: IB}

steps:
  - at: 5 s
    label: Umbra files the earlier mark NOVA in Russia
    register: {right: earlier-ru, kind: trade-mark, at_office: RU, owner: umbra, words: NOVA, nice_classes: [11]}
  - label: Umbra files it in the United States too
    register: {right: earlier-us, kind: trade-mark, at_office: US, owner: umbra, words: NOVA, nice_classes: [11]}
  - label: WIPO registers NOVA for Lumen
    register: {right: international, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [11]}
  - id: designation
    at: 25 s
    label: Lumen designates the European Union, Russia and the United States
    extend: {right: international, at_office: IB, to: [EM, RU, US]}
  - {at: 40 s, label: Thirteen months pass, jump: 13 months}

faults:
  - {id: unheard, at: 20 s, for: 40 s, label: All messages from Rospatent and USPTO are lost, partition: {from: [RU, US]}}

expect:
  - id: one-refusal-counts
    outcome: {step: designation, is: partly}
    workstream: use-cases
  - id: protected-in-russia
    at_end: {right: international, status: registered, at_offices: [RU]}
    workstream: regulation
    why: Without a refusal in time, the mark is protected (Madrid Protocol Art. 4(1)(a), 5(2)(a))
  - id: refused-in-the-united-states
    at_end: {right: international, status: refused, at_offices: [US]}
    workstream: regulation
    why: The United States has declared a refusal period of 18 months (Madrid Protocol Art. 5(2)(b))
  - {id: dates-are-kept, always: due-dates, workstream: regulation}
  - {id: nothing-lost, always: durability, workstream: technical-standards}
ask:
  status: {right: international, at_office: RU}
  but_for: [unheard, central=IB]
