# To change this scenario: ipchain scenarios copy stolen-signers
ipchain: 1
title: Does each right keep exactly one record of title if the keys that sign for its ledger are stolen?
description: >
  Three notaries sign for a ledger, and the other ledger trusts any two. With one stolen key, a forged packet list
  is refused. With two it is accepted; the genuine list then halts the link, until a motion reopens it. Rights are
  territorial: what moves is the record of title. The consortia are invented. Simulated, no legal effect.
tags: [several-ledgers]
duration: 100 s

offices: [EM, MT, EE, LT, JP, KR, SG, AU]

parties:
  aurora: {name: Aurora Foods (invented), home: EM}

ledgers:
  west: {offices: [EM, MT, EE, LT], consensus: raft}
  east: {offices: [JP, KR, SG, AU], consensus: raft}

links:
  - {id: bridge, between: [west, east], proof: notaries, notaries: [EM, MT, EE, JP, KR, SG], signatures: 2}

steps:
  - id: file-one
    at: 5 s
    label: Aurora files its first mark at EUIPO
    register: {right: aurora, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: file-two
    label: Aurora files its second mark
    register: {right: boreal, kind: trade-mark, at_office: EM, owner: aurora, words: BOREAL, nice_classes: [32]}
  - id: with-one-key
    at: 15 s
    label: The first record of title is sent to JPO while the thief has one key
    move: {right: aurora, at_office: EM, to_office: JP}
  - id: with-two-keys
    at: 40 s
    label: The second record of title is sent while the thief has two keys
    move: {right: boreal, at_office: EM, to_office: JP}
  - id: reopen
    at: 75 s
    label: The keys are replaced, and JPO proposes to trust the western notaries again
    propose: {at_office: JP, decision: upgrade, reopens: bridge}
  - id: vote
    label: The eastern offices agree
    vote: {proposal: reopen, ballots: {JP: yes, KR: yes, SG: yes}}

faults:
  - {id: first-theft,  at: 10 s, until: 60 s, key: {office: MT, event: stolen}, label: A notary's key is stolen}
  - {id: second-theft, at: 30 s, until: 60 s, key: {office: EE, event: stolen}, label: A second key is stolen}
  - id: false-list
    at: 10 s
    until: 60 s
    label: One of the two relayers works for the thief
    relay: {link: bridge, what: lying, relayers: 1}

expect:
  - id: one-key-is-too-few
    outcome: {step: with-one-key, is: committed}
    workstream: technical-standards
  - id: two-keys-make-a-second-title
    violates: one-title
    workstream: technical-standards
    why: A link is only as safe as the keys that it requires
  - id: a-packet-that-never-left
    violates: nothing-lost-between
    workstream: technical-standards
  - id: reopened
    outcome: {step: vote, is: adopted}
    workstream: governance
  - id: every-signature-was-real
    always: members-vouch
    workstream: technical-standards
    why: The receiver checked the proof correctly; it cannot tell a thief from a notary

ask:
  always: one-title
  but_for: [first-theft, second-theft]
