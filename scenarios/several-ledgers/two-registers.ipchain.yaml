# To change this scenario: ipchain scenarios copy two-registers
ipchain: 1
title: Does a licence from one ledger bind third parties at an office on another ledger?
description: >
  European offices share one ledger, and a national platform with a court runs another.
  Neither reads the other's ledger. A licence on the first is presented to the second,
  which examines it under its own law. The next licence crosses with a freezing order,
  and is refused there. A single ledger, shared or central, would have refused that
  licence at once. The consortia are invented. Simulated, no legal effect.
tags: [several-ledgers]
duration: 6 min

# Each office is listed once, with one identity on all ledgers.
offices:
  EM: {}
  MT: {}
  EE: {}
  LT: {}
  RU: {}
  QP: {name: Patent Court, near: RU, role: court}    # its orders bind the register of RU
  QN: {name: Standards Agency, near: RU}
  QS: {name: Collecting Society, near: RU}

parties:
  aurora:   {name: Aurora Foods (invented),    home: EM}
  volga:    {name: Volga Trading (invented),   home: RU}
  daintree: {name: Daintree Stores (invented), home: AU}

ledgers:
  register: {offices: [EM, MT, EE, LT], consensus: authority}
  platform:
    offices: [RU, QP, QN, QS]
    consensus: raft
    governance: {model: lead-office, lead: RU}

links:
  - id: bridge
    between: [register, platform]
    proof: members                 # a ledger accepts what enough members of the other have signed
    relayers: 2                    # nobody has to trust them; one that works is enough
    expires: 2 min                 # by the receiver's ledger time

# The office of a step says which ledger is meant.
steps:
  - id: file-mark
    at: 10 s
    label: Aurora files its mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: extend-mark
    label: The mark is extended to Rospatent, which answers on the other ledger
    extend: {right: aurora-mark, at_office: EM, to: [RU]}
  - id: licence
    label: Aurora licenses the mark to Volga for Russia
    license: {right: aurora-mark, at_office: EM, from: aurora, to: volga, territory: [RU], term: 3 years}
  - id: licence-in-russia
    label: Rospatent is asked to recognise the licence under Russian law
    recognise: {entry_of: licence, at_office: RU}
  - id: order
    at: 3 min
    label: The court freezes the mark in Russia
    freeze: {right: aurora-mark, at_office: QP, grounds: the origin of the goods is disputed}
  - id: second-licence
    label: EUIPO, which has not received the order yet, accepts a licence to Daintree
    license: {right: aurora-mark, at_office: EM, from: aurora, to: daintree, territory: [RU], term: 1 year}
  - id: second-in-russia
    label: Rospatent is asked to recognise the second licence
    recognise: {entry_of: second-licence, at_office: RU}

faults:
  - id: silent
    at: 10 s
    for: 30 s
    label: One of the two relayers stops relaying
    relay: {link: bridge, what: silent, relayers: 1}

ask:
  legal_effect: {of: licence, at_office: RU}
  but_for: [licence-in-russia]
expect:
  - id: the-licence-counts
    outcome: {step: licence-in-russia, is: committed}
    within: 15 s
    workstream: use-cases
  - id: the-order-binds
    outcome: {step: second-in-russia, is: refused, because: frozen}
    workstream: regulation
    why: Recognition is an act of the receiving office, under its country's law
  - id: one-keeper-of-the-title
    always: one-title
    workstream: regulation
  - id: two-of-three-packets
    limit: {metric: recognised, exactly: 2/3}      # the extension and the first licence, not the second
    workstream: governance
  - id: one-licence-too-many
    limit: {metric: legal_gap, exactly: 1}
    workstream: regulation
    why: The European ledger still shows a licence for Russia that Rospatent has refused
  - id: one-entry-crossed
    limit: {metric: crossed, exactly: 1}
    workstream: regulation
    why: One ledger would have refused the second licence at once
