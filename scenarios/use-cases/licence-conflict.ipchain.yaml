# To change this scenario: ipchain scenarios copy licence-conflict
ipchain: 1
title: Does the Swiss office record a second, conflicting exclusive licence, and does EUIPO?
description: >
  The owner of a mark in Switzerland and the European Union grants exclusive licences
  that overlap in goods and territory. The Swiss office refuses the second one, because
  an exclusive licence is already recorded. EUIPO records both, and the ledger flags the
  conflict. Licences for other goods or a later period do not conflict, and no office
  may refuse them on that ground. Everything here is simulated and has no legal effect.
tags: [trade-mark, licence, conflict, exclusivity]
seed: 12
calendar: 2026-05-04
duration: 4 min

# ---- who takes part ---------------------------------------------------------
offices: [CH, EM, DE, GB]          # DE and GB keep the ledger with them and grant nothing here

parties:
  firn:      {name: Firn Outdoor (invented),      home: CH}
  borealis:  {name: Borealis Trading (invented),  home: EM}
  daintree:  {name: Daintree Stores (invented),   home: GB}
  carpathia: {name: Carpathia Brands (invented),  home: DE}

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
    label: Firn files its mark in Switzerland, for glasses, jewellery and clothing
    register: {right: firn-mark, kind: trade-mark, at_office: CH, owner: firn, words: FIRN, nice_classes: [9, 14, 25]}
  - id: extend-mark
    label: The mark is extended to the European Union
    extend: {right: firn-mark, at_office: CH, to: [EM]}
  - id: four-months-later
    label: Four months pass; both opposition periods end
    jump: 4 months                 # 4 September 2026

  - id: first-in-switzerland
    label: Borealis gets an exclusive licence for glasses and jewellery in Switzerland, for five years
    license: {right: firn-mark, at_office: CH, from: firn, to: borealis, territory: [CH], exclusive: yes,
      part_of: [9, 14], term: 5 years}
  - id: second-in-switzerland
    label: Daintree asks for an exclusive licence for jewellery and clothing in Switzerland
    license: {right: firn-mark, at_office: CH, from: firn, to: daintree, territory: [CH], exclusive: yes,
      part_of: [14, 25], term: 5 years}
  - id: clothing-in-switzerland
    label: Daintree asks again, for clothing alone
    license: {right: firn-mark, at_office: CH, from: firn, to: daintree, territory: [CH], exclusive: yes,
      part_of: [25], term: 5 years}
  - id: simple-in-switzerland
    label: Carpathia asks for a non-exclusive licence for jewellery in Switzerland
    license: {right: firn-mark, at_office: CH, from: firn, to: carpathia, territory: [CH], part_of: [14], term: 1 year}

  - id: first-in-the-union
    label: Borealis gets an exclusive licence for glasses and jewellery in the European Union
    license: {right: firn-mark, at_office: EM, from: firn, to: borealis, territory: [EM], exclusive: yes,
      part_of: [9, 14], term: 5 years}
  - id: second-in-the-union
    label: Daintree gets an exclusive licence for jewellery and clothing there, too
    license: {right: firn-mark, at_office: EM, from: firn, to: daintree, territory: [EM], exclusive: yes,
      part_of: [14, 25], term: 8 years}
  - id: both-through-the-union
    label: Carpathia asks EUIPO to record an exclusive licence for glasses in both territories
    license: {right: firn-mark, at_office: EM, from: firn, to: carpathia, territory: [CH, EM], exclusive: yes,
      part_of: [9], term: 8 years}

  - id: five-years-later
    label: Five years later the first licences have expired
    jump: 5 years
  - id: later-in-switzerland
    label: Daintree gets an exclusive licence for jewellery in Switzerland
    license: {right: firn-mark, at_office: CH, from: firn, to: daintree, territory: [CH], exclusive: yes,
      part_of: [14], term: 1 year}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: first-come
    outcome: {step: first-in-switzerland, is: committed}
    within: 10 s
    workstream: use-cases

  - id: switzerland-stops-the-second
    outcome: {step: second-in-switzerland, is: refused, because: exclusive-conflict}
    workstream: regulation
    why: While an exclusive licence is recorded, no incompatible one may be (Swiss TmPO Art. 29(3))

  - id: other-goods-do-not-conflict
    outcome: {step: clothing-in-switzerland, is: committed}
    workstream: regulation
    why: A refusal here would be a false rejection

  - id: a-simple-licence-is-stopped-too
    outcome: {step: simple-in-switzerland, is: refused, because: exclusive-conflict}
    workstream: regulation

  - id: the-union-enters-both
    outcome: {step: second-in-the-union, is: committed}
    workstream: regulation
    why: No rule is known under which EUIPO refuses it; a court must decide between the licensees

  - id: the-second-has-effect-there
    legal_effect: {of: second-in-the-union, in: [EM], coverage: 100 %}
    workstream: regulation

  - id: an-entry-at-euipo-is-none-in-switzerland
    legal_effect: {of: both-through-the-union, in: [EM], not_in: [CH], coverage: 1/2}
    workstream: regulation
    why: The ledger is shared, the register is not

  - id: later-is-no-conflict
    outcome: {step: later-in-switzerland, is: committed}
    workstream: regulation

  - id: who-has-a-licence-at-the-end
    at_end: {right: firn-mark, owner: firn, licensees: [daintree, carpathia], at_offices: all}
    workstream: use-cases

  - id: one-owner
    always: one-owner
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  - outcome: second-in-switzerland
    but_for: [first-in-switzerland, central=EM]
  - outcome: second-in-the-union
