# To change this scenario: ipchain scenarios copy confidential-licence
ipchain: 1
title: Can offices share a register and still keep the terms of a licence to themselves?
description: >
  A licence is entered for everybody to see, but its royalty is for two offices only. The others
  order the entry, keep it and know who may read it; they cannot read it. Years later there is a
  dispute, and an office that may read shows the terms to two that may not. Each of them finds
  from its own copy of the ledger that these are the terms that were entered, and no others.
  The claims of a patent application that is not published yet are entered in the same way.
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
  model: raft                      # tolerates 1 stopped office out of 4; pbft: 1 stopped or dishonest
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
    say: Lumen files its mark in the European Union
    register: {right: lumen-mark, kind: trade-mark, at_office: EM, owner: lumen, words: LUMEN, nice_classes: [11]}

  - id: licence
    say: Nordlys gets a licence; what it pays is for the offices EM and GB alone
    license: {right: lumen-mark, at_office: EM, from: lumen, to: nordlys, territory: [EM], exclusive: yes,
      term: 5 years}
    confidential:
      to: [EM, GB]
      text: "Royalty: 4 % of net sales, at least 20,000 euros a year. Either side may end it for the end of a year."

  - id: file-patent
    say: Lumen files a patent application; its claims are not published yet
    register: {right: lumen-lamp, kind: patent, at_office: GB, owner: lumen, words: Lamp that follows the sun}
    confidential: {to: [GB], text: "Claim 1: a lamp with a mirror that a bimetallic strip turns towards the sun."}

  - id: years-later
    say: Three years go by
    jump: 3 years

  - id: the-court-sees-the-terms
    say: The parties are in dispute; the British office shows the terms to the offices of Germany and Switzerland
    disclose: {contents_of: licence, at_office: GB, to: [DE, CH]}

  - id: an-outsider-is-asked
    say: Somebody asks the Swiss office for the claims of the patent application
    disclose: {contents_of: file-patent, at_office: CH, to: [DE]}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: the-licence-stands
    outcome: {step: licence, is: final}
    within: 10 s
    workstream: use-cases

  - id: only-two-offices-read-the-terms
    confidential: {of: licence, read_by: [EM, GB]}
    workstream: regulation
    why: Terms of a licence are business secrets; who may read them is decided when they are entered

  - id: only-one-office-reads-the-claims
    confidential: {of: file-patent, read_by: [GB]}
    workstream: regulation
    why: An application stays secret until it is published, usually after 18 months

  - id: the-terms-prove-themselves
    outcome: {step: the-court-sees-the-terms, is: valid}
    workstream: use-cases
    why: A court need not believe the office that shows the terms

  - id: who-may-not-read-has-nothing-to-show
    outcome: {step: an-outsider-is-asked, is: refused}
    workstream: technical-standards

  - id: everybody-sees-the-licence
    at_end: {right: lumen-mark, owner: lumen, licensees: [nordlys], at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  confidential: licence
