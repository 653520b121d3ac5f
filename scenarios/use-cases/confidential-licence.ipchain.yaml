# To change this scenario: ipchain scenarios copy confidential-licence
ipchain: 1
title: Which offices can read the confidential terms of a licence before they are disclosed to others?
description: >
  A licence is on the ledger for all to see, but only two offices can read its royalty terms.
  The others order and store the entry and know who may read it, but cannot decrypt it.
  Years later, in a dispute, an office that can read the terms discloses them to two that cannot.
  Each verifies against its own copy of the ledger that these are the original terms.
  The claims of an unpublished patent application are protected in the same way.
  Everything here is simulated and has no legal effect.
tags: [trade-mark, patent, licence, confidential]
seed: 21
calendar: 2026-03-02
duration: 2 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, GB, DE, CH]          # EM and GB may read the terms; DE and CH keep the ledger with them

parties:
  lumen:    {name: Lumen Lamps (invented),    home: GB}
  nordlys:  {name: Nordlys Retail (invented), home: EM}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 1 crashed office out of 4; pbft: 1 crashed or Byzantine
  block_interval: 1 s
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 5 s
    label: Lumen files its mark in the European Union
    register: {right: lumen-mark, kind: trade-mark, at_office: EM, owner: lumen, words: LUMEN, nice_classes: [11]}

  - id: licence
    label: Lumen licenses the mark to Nordlys; only EUIPO and UKIPO can read the royalty
    license: {right: lumen-mark, at_office: EM, from: lumen, to: nordlys, territory: [EM], exclusive: yes,
      term: 5 years}
    confidential:
      to: [EM, GB]
      text: "Royalty: 4 % of net sales, at least 20,000 euros a year. Either side may end it for the end of a year."

  - id: file-patent
    label: Lumen files a patent application; its claims are not published yet
    register: {right: lumen-lamp, kind: patent, at_office: GB, owner: lumen, words: Lamp that follows the sun}
    confidential: {to: [GB], text: "Claim 1: a lamp with a mirror that a bimetallic strip turns towards the sun."}

  - id: years-later
    label: Three years pass
    jump: 3 years

  - id: the-court-sees-the-terms
    label: In a dispute, UKIPO discloses the terms to the German and Swiss offices
    disclose: {contents_of: licence, at_office: GB, to: [DE, CH]}

  - id: an-outsider-is-asked
    label: A third party asks the Swiss office for the claims of the patent application
    disclose: {contents_of: file-patent, at_office: CH, to: [DE]}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-licence-stands
    outcome: {step: licence, is: committed}
    within: 10 s
    workstream: use-cases

  - id: only-two-offices-read-the-terms
    confidential: {of: licence, read_by: [EM, GB]}
    workstream: regulation
    why: The terms of a licence are trade secrets; their readers are fixed when they are put on the ledger

  - id: only-one-office-reads-the-claims
    confidential: {of: file-patent, read_by: [GB]}
    workstream: regulation
    why: An application stays secret until it is published, usually after 18 months

  - id: the-terms-prove-themselves
    outcome: {step: the-court-sees-the-terms, is: valid}
    workstream: use-cases
    why: A court need not trust the office that discloses the terms

  - id: who-may-not-read-has-nothing-to-show
    outcome: {step: an-outsider-is-asked, is: refused}
    workstream: technical-standards

  - id: everybody-sees-the-licence
    at_end: {right: lumen-mark, owner: lumen, licensees: [nordlys], at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  confidential: licence
