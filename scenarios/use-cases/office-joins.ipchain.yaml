# To change this scenario: ipchain scenarios copy office-joins
ipchain: 1
title: How long does a new member take to import its register, and what does one company own there?
description: >
  Four offices share a ledger, and admit Malta's office. It imports its existing
  marks from a spreadsheet, while filings continue at the others. Then an old mark
  is assigned, licensed and renewed. A central database, which Malta uses from the
  start and without a vote, accepts the same 19 records. The marks and their
  owners are invented. Everything here is simulated and has no legal effect.
tags: [use-cases]
calendar: 2026-03-23
duration: 3 min

offices: [EM, EE, LT, IT, MT]

parties:                                # a party with the name of an owner in the file is that owner
  aurora:   {name: Aurora Foods (invented), home: MT}
  borealis: {name: Borealis Drinks (invented), home: EE}
  cirrus:   {name: Cirrus Bakeries (invented), home: MT}

consensus:
  protocol: raft
  validators: [EM, EE, LT, IT]          # Malta is an observer until it is admitted
governance:
  voting_period: 1 min

# ---- what is there already --------------------------------------------------
holdings:
  MT:
    files: office-joins.csv             # 'ipchain import office-joins.csv' shows how it is read
    unreadable: skip                    # one record has the status 'See paper file'
    after: ballots                      # without this, the rights are there at the start

# ---- what happens -----------------------------------------------------------
load:
  - {register: {kind: trade-mark}, rate: 6 / min, at_offices: [EM, EE, LT], until: 2 min}

steps:
  - id: admit-malta
    at: 20 s
    label: EUIPO proposes to admit Malta's office
    propose: {at_office: EM, decision: admit-office, office: MT}

  - id: ballots
    label: All members vote in favour
    vote: {proposal: admit-malta, ballots: {EM: yes, EE: yes, LT: yes, IT: yes}}

  - id: sale
    at: 1 min
    label: Aurora assigns AURORA, a mark of 1996, to Borealis
    assign: {right: MT-40101, at_office: MT, from: aurora, to: borealis}

  - id: licence
    label: Borealis licenses it to Cirrus
    license: {right: MT-40101, at_office: MT, from: borealis, to: cirrus, territory: [MT], term: 5 years}

  - id: renewal
    label: Borealis renews it in the six months before it expires
    renew: {right: MT-40101, at_office: MT}

  - id: time-passes
    at: 2 min 10 s
    label: Eighteen months pass
    jump: 18 months

# ---- what must hold ---------------------------------------------------------
expect:
  - id: malta-catches-up
    limit: {metric: import_time, at_most: 10 s}
    workstream: use-cases

  - id: few-records-are-lost
    limit: {metric: refused_records, at_most: 5 %}
    workstream: technical-standards
    why: An unrecognised status is never guessed, so one record of twenty is not imported

  - id: the-old-mark-lives-on
    at_end: {right: MT-40101, owner: borealis, licensees: [cirrus], status: registered}
    workstream: use-cases

  - id: nobody-renewed-the-other
    at_end: {right: MT-40105, status: expired}
    workstream: use-cases
    why: Its term ended in November 2025, and its grace period half a year later

  - id: old-licences-are-there
    at_end: {right: MT-40102, owner: aurora, licensees: [cirrus]}
    workstream: use-cases

ask:
  - metric: import_time
  - portfolio: aurora                   # the file spells its name in two ways
