# To change this scenario: ipchain scenarios copy five-in-a-row
ipchain: 1
title: Does a licence bind third parties four ledgers away from the record of title?
description: >
  Five consortia with five consensus protocols form a chain, in which each is linked only to its
  neighbours. A mark is extended from one end to the other. On the way a relayer forges proofs and
  one ledger halts. At the far end a licence is recognised, but an assignment is refused, because the
  record of title stays on the first ledger. The consortia are invented. Simulated, no legal effect.
tags: [several-ledgers]
duration: 3 min

offices: [EM, MT, EE, LT, GB, CH, NO, PL, KR, JP, SG, AU, US, CA, BR, MX, MA, IT, FR, IN]

parties:
  aurora: {name: Aurora Foods (invented), home: EM}
  atlas:  {name: Atlas Grocers (invented), home: MA}

ledgers:
  union:    {offices: [EM, MT, EE, LT], consensus: raft}
  europe:   {offices: [GB, CH, NO, PL], consensus: pbft}
  pacific:  {offices: [KR, JP, SG, AU], consensus: hotstuff}
  americas: {offices: [US, CA, BR, MX], consensus: tendermint}
  south:    {offices: [MA, IT, FR, IN], consensus: authority}

links:
  - {id: first,  between: [union, europe]}
  - {id: second, between: [europe, pacific]}
  - {id: third,  between: [pacific, americas]}
  - {id: fourth, between: [americas, south]}

steps:
  - id: file-mark
    at: 10 s
    label: Aurora files its mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: to-europe
    label: EUIPO extends it to the United Kingdom
    extend: {right: aurora-mark, at_office: EM, to: [GB]}
  - id: to-pacific
    label: UKIPO extends it to Japan
    extend: {right: aurora-mark, at_office: GB, to: [JP]}
  - id: to-americas
    label: JPO extends it to Canada
    extend: {right: aurora-mark, at_office: JP, to: [CA]}
  - id: to-south
    label: Canada's office extends it to Morocco
    extend: {right: aurora-mark, at_office: CA, to: [MA]}
  - id: licence
    label: Aurora licenses the mark to Atlas for Morocco, through Canada's office
    license: {right: aurora-mark, at_office: CA, from: aurora, to: atlas, territory: [MA], term: 3 years}
  - id: licence-in-morocco
    label: Morocco's office is asked to recognise the licence
    recognise: {entry_of: licence, at_office: MA}
  - id: sale
    label: Morocco's office is asked to record an assignment to Atlas
    assign: {right: aurora-mark, at_office: MA, from: aurora, to: atlas}

faults:
  - id: forger
    at: 5 s
    for: 25 s
    label: One relayer of the second link forges proofs
    relay: {link: second, what: forging, relayers: 1}
  - id: standstill
    after: to-pacific
    for: 30 s
    label: All offices of the Americas crash
    crash: all
    ledger: americas

ask:
  legal_effect: {of: licence, at_office: MA}
expect:
  - id: licensed-at-the-far-end
    outcome: {step: licence-in-morocco, is: committed}
    workstream: use-cases
  - id: no-sale-without-the-title
    outcome: {step: sale, is: refused, because: title-elsewhere}
    workstream: regulation
    why: One ledger has the record of title; the others have only their offices' parts of the right
  - id: every-packet-counts
    limit: {metric: recognised, exactly: 100 %}
    workstream: technical-standards
  - id: no-forgery-believed
    always: members-vouch
    workstream: technical-standards
    why: Relayers can delay a packet, but not change it
  - id: nothing-lost-in-the-standstill
    always: nothing-lost-between
    workstream: technical-standards
