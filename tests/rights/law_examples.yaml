# Rules of law that the manual states without an example. test_concept_examples.py runs each scenario.
---
ipchain: 1
title: A sale of classes splits off a division
offices: [EM, GB]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB]}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}
expect:
  - at_end: {right: nova/2, classes: [25], owner: Bob}
  - at_end: {right: nova, classes: [9], owner: Ann}
---
ipchain: 1
title: A sub-licence stays within its head licence
offices: [EM, GB]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB]}
  - license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM], part_of: [9], sublicence: yes}
  - license: {right: nova, at_office: EM, from: Bob, to: Cy, territory: [EM], part_of: [9]}
    expect: committed
  - license: {right: nova, at_office: EM, from: Bob, to: Cy, territory: [EM], part_of: [25]}
    expect: refused
---
ipchain: 1
title: The gap lasts until the recordal counts
offices: [DE, EM, GB, JP, US]
parties: [Ann, Bob, Cy]
ask: {legal_effect: sale}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, GB, JP, US], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {at: 2028-03-31, record: {right: nova, at_office: GB}}
  - {at: 2028-03-31, record: {right: nova, at_office: JP}}
  - {at: 2028-03-31, record: {right: nova, at_office: US}}
expect:
  - legal_effect: {of: sale, in: [DE, EM, GB, JP, US], gap_days: {DE: 0, EM: 0, GB: 30, JP: 30, US: 0}}
---
ipchain: 1
title: The buyer bears the processing time only where the entry counts
offices: {GB: {recordal_time: 20 days}, JP: {recordal_time: 20 days}}
parties: [Ann, Bob]
recordal: each-office
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [JP], route: direct}}
  - {at: 2028-03-11, id: sale, assign: {right: nova, at_office: GB, from: Ann, to: Bob, signed: 2028-03-01}}
expect:
  - legal_effect: {of: sale, gap_days: {GB: 10, JP: 30}}   # from the request; from the entry
---
ipchain: 1
title: An assumed effect replaces the law
offices: [DE, EM, GB, JP, US]
parties: [Ann, Bob, Cy]
ask: {legal_effect: sale}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, GB, JP, US], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
assume:
  JP: {transfer.effect: declaratory}
expect:
  - legal_effect: {of: sale, in: [JP]}
---
ipchain: 1
title: The shared entry counts as recordal
offices: [DE, EM, GB, JP, US]
parties: [Ann, Bob, Cy]
ask: {legal_effect: sale}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, GB, JP, US], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
assume:
  all: {ledger.counts_as_recordal: yes}
expect:
  - legal_effect: {of: sale, in: [DE, EM, GB, JP, US]}
---
ipchain: 1
title: The shared entry counts as notice
offices: [DE, EM, GB, JP, US]
parties: [Ann, Bob, Cy]
ask: {legal_effect: sale}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, GB, JP, US], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {at: 2028-04-03, assign: {right: nova, at_office: GB, from: Ann, to: Cy, territory: [GB]}}
registers: cross-checked
assume:
  all: {ledger.counts_as_notice: yes}
expect:
  - at_end: {right: nova, at_offices: [GB], owner_in_law: Bob}   # without the assumption, Cy
  - at_end: {right: nova, at_offices: [JP], owner_in_law: Ann}
---
ipchain: 1
title: Cross-checked registers refuse a second sale
offices: [GB, CN]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [CN], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2028-04-03, id: second, assign: {right: nova, at_office: CN, from: Ann, to: Cy, territory: [CN]}}
registers: cross-checked
expect:
  - outcome: {step: second, is: refused, because: not-owner}
  - at_end: {right: nova, at_offices: [CN], owner: Ann, owner_in_law: Ann}
---
ipchain: 1
title: A shared title is no recordal
offices: [GB, CN]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [CN], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2028-04-03, id: second, assign: {right: nova, at_office: CN, from: Ann, to: Cy, territory: [CN]}}
registers: one-title
expect:
  - outcome: {step: second, is: refused, because: not-owner}
  - at_end: {right: nova, at_offices: [CN], owner: Bob, owner_in_law: Ann}
---
ipchain: 1
title: Only separate registers accept a bridging licence
offices: [GB, CN]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [CN], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2028-03-02, id: bridge, license: {right: nova, at_office: CN, from: Ann, to: Bob, territory: [CN]}}
registers: separate
expect:
  - outcome: {step: bridge, is: committed}   # refused under the other two designs
---
ipchain: 1
title: A record enters what other offices have entered
offices: [GB, CN]
parties: [Ann, Bob, Cy]
ask: {owner: nova}
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [CN], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2028-04-03, record: {right: nova, at_office: CN}}
registers: separate
expect:
  - at_end: {right: nova, at_offices: [GB, CN], owner: Bob, owner_in_law: Bob}
---
ipchain: 1
title: A European patent in a state that nobody named
offices: [EP, DE, FR]
parties: [Alder]
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: Alder}
  - grant: {right: drill, at_office: EP}
  - extend: {right: drill, at_office: EP, to: [FR]}
ask: {status: {right: drill, at_office: DE}}
---
ipchain: 1
title: A grant can follow a provisional refusal
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-09-01, register: {right: luna, kind: trade-mark, at_office: GB, owner: Ann, words: LUNA, nice_classes: [9]}}
  - {at: 2026-10-06, refuse: {right: luna, at_office: GB, provisional: yes}}
  - {at: 2027-03-02, grant: {right: luna, at_office: GB}}
expect:
  - at_end: {right: luna, status: registered}
---
ipchain: 1
title: A failed claim costs only the priority
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-09-01, register: {right: late, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9], priority_of: nova}}
expect:
  - priority_date: {right: late, day: 2026-09-01}   # the six months ended on 13 July
---
ipchain: 1
title: A European patent is in force where it is validated
offices: [EP, DE, FR, IT]
parties: [Ann]
steps:
  - {at: 2026-02-10, register: {right: pump, kind: patent, at_office: EP, owner: Ann}}
  - {at: 2029-06-06, grant: {right: pump, at_office: EP}}
  - {at: 2029-07-10, extend: {right: pump, at_office: EP, to: [DE, FR, IT]}}
expect:
  - at_end: {right: pump, at_offices: [DE, FR, IT], status: in-force}
---
ipchain: 1
title: A freezing order bars what covers its office
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [GB], route: direct}}
  - {at: 2028-03-01, freeze: {right: nova, at_office: GB}}
  - {at: 2028-04-03, assign: {right: nova, at_office: EM, from: Ann, to: Bob}, expect: refused}
  - {at: 2028-04-04, license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM]}, expect: committed}
---
ipchain: 1
title: A licence whose term is over is recorded as ended
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - at: 2028-06-01
    license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM], signed: 2027-01-01, term: 1 year}
    expect: committed
expect:
  - at_end: {right: nova, licensees: []}
---
ipchain: 1
title: A surrender finds its division
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2027-03-01, assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}}
  - {at: 2028-03-01, surrender: {right: nova, at_office: EM, by: Bob, part_of: [25]}}
expect:
  - at_end: {right: nova/2, status: surrendered}
  - at_end: {right: nova, classes: [9], status: registered}
---
ipchain: 1
title: A corrected owner counts from the start
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-06-01, correct: {right: nova, at_office: EM, owner: Bob}}
expect:
  - at_end: {right: nova, owner: Bob, owner_in_law: Bob}
---
ipchain: 1
title: An upheld invalidity takes its classes
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2028-03-01, challenge: {right: nova, at_office: EM, by: Bob, ground: invalidity, part_of: [25]}}
  - {at: 2028-09-01, decide: {right: nova, at_office: EM, upheld: yes}}
expect:
  - at_end: {right: nova, at_offices: [EM], status: registered, classes: [9]}
---
ipchain: 1
title: A royalty falls due at the end of each period
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - at: 2027-01-01
    license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM], term: 2 years, royalty: {amount: 1000 EUR, every: 1 year}}
  - {at: 2028-02-01, pay: {right: nova, at_office: EM, for: royalty, by: Bob, amount: 400 EUR}}
expect:
  - owed: {by: Bob, to: Ann, exactly: 600 EUR}   # the second year is not yet due
---
ipchain: 1
title: A licensor without title in law gives no effect
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {at: 2028-04-03, id: licence, license: {right: nova, at_office: JP, from: Bob, to: Cy, territory: [JP]}}
expect:
  - outcome: {step: licence, is: committed}      # the ledger shows Bob as the owner
  - legal_effect: {of: licence, not_in: [JP]}    # JPO has not recorded his purchase
---
ipchain: 1
title: A pledge of an application must be recorded again
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2026-03-02, register: {right: pump, kind: patent, at_office: JP, owner: Ann}}
  - {at: 2026-06-01, id: early, pledge: {right: pump, at_office: JP, from: Ann, to: Bank}}
  - {at: 2028-03-01, grant: {right: pump, at_office: JP}}
  - {at: 2028-04-03, id: again, pledge: {right: pump, at_office: JP, from: Ann, to: Bank}}
expect:
  - legal_effect: {of: early, not_in: [JP]}
  - legal_effect: {of: again, in: [JP]}
---
ipchain: 1
title: A forwarded request has a step of its own
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
recordal: forwarded
expect:
  - outcome: {step: sale-at-JP, is: committed}
  - legal_effect: {of: sale, in: [DE, EM, JP]}
---
ipchain: 1
title: A claimant's resale passes what it had in law
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: DE, from: Ann, to: Cy}}
  - {at: 2028-04-03, assign: {right: nova, at_office: DE, from: Ann, to: Bob, signed: 2028-02-01}}
  - {at: 2028-06-01, id: resale, assign: {right: nova, at_office: DE, from: Bob, to: Bank}}
expect:
  - outcome: {step: resale, is: refused}
  - at_end: {right: nova, at_offices: [DE], owner: Cy, owner_in_law: Bank}
---
ipchain: 1
title: A licence can lose to an earlier sale
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-04-03, id: licence, license: {right: nova, at_office: EM, from: Ann, to: Cy, territory: [EM], signed: 2028-02-01}}
  - {at: 2028-04-04, assign: {right: nova, at_office: EM, from: Ann, to: Bob, signed: 2028-03-01}}
expect:
  - legal_effect: {of: licence, not_in: [EM]}   # when Bob signed, the register showed no licence
---
ipchain: 1
title: A decision on the title changes no owner in law abroad
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, challenge: {right: nova, at_office: EM, by: Bob, ground: title}}
  - {at: 2028-09-01, decide: {right: nova, at_office: EM, upheld: yes}}
expect:
  - at_end: {right: nova, at_offices: [EM], owner_in_law: Bob}
  - at_end: {right: nova, at_offices: [DE, JP], owner: Bob, owner_in_law: Ann}
---
ipchain: 1
title: A seized right needs the creditor's consent
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, seize: {right: nova, at_office: EM, by: Bank}}
  - {at: 2028-04-03, id: alone, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {at: 2028-05-02, id: agreed, assign: {right: nova, at_office: EM, from: Ann, to: Bob, consent: [Bank]}}
expect:
  - outcome: {step: alone, is: refused}
  - outcome: {step: agreed, is: committed}
---
ipchain: 1
title: A seizure abroad stops a cross-checked sale
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, seize: {right: nova, at_office: JP, by: Bank}}
  - {at: 2028-04-03, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
registers: cross-checked
expect:
  - outcome: {step: sale, is: refused}   # committed under `separate`
---
ipchain: 1
title: A resale by an unrecorded buyer passes what it had in law
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {at: 2028-06-01, id: resale, assign: {right: nova, at_office: DE, from: Bob, to: Cy}}
registers: separate
expect:
  - outcome: {step: resale, is: refused}
  - at_end: {right: nova, at_offices: [DE], owner: Ann, owner_in_law: Cy}
  - at_end: {right: nova, at_offices: [JP], owner: Ann, owner_in_law: Ann}
---
ipchain: 1
title: The narrower assumption wins
offices: [DE, EM, JP]
parties: [Ann, Bob, Cy, Bank]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE, JP], route: direct}}
  - {at: 2028-03-01, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
assume:
  all: {transfer.effect: constitutive}
  DE+JP:
    transfer.effect: {value: declaratory, source: "Draft treaty, Art. 3"}
  DE: {transfer.effect: third_party}
expect:
  - legal_effect: {of: sale, in: [EM, JP], not_in: [DE]}
---
ipchain: 1
title: A named contract takes effect once
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 25 %, contract: sale-17}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 25 %, contract: sale-17}   # its recordal in the UK
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 25 %, contract: sale-17}
    expect: repeated
  - assign: {right: nova, at_office: EM, from: Ann, to: Cy, share: 75 %}   # Ann still has the rest
    expect: committed
---
ipchain: 1
title: The day of signing tells two sales apart
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 50 %, signed: 2026-12-01}
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 50 %, signed: 2026-12-01}   # the same sale
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 50 %, signed: 2026-12-02}   # a second sale
    expect: committed
expect:
  - at_end: {right: nova, owner: Bob}
---
ipchain: 1
title: An undated request records the sale that its office lacks
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 50 %}   # a sale
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, share: 50 %}   # its recordal in the UK
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 50 %}   # a second sale: EUIPO has the first
registers: separate
expect:
  - at_end: {right: nova, at_offices: [EM], owner: Bob}
---
ipchain: 1
title: A licence is still recorded after its grantor has sold
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - license: {right: nova, at_office: EM, from: Ann, to: Cy, territory: [EM, GB], contract: licence-4}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
  - license: {right: nova, at_office: GB, from: Ann, to: Cy, territory: [EM, GB], contract: licence-4}
    expect: committed
---
ipchain: 1
title: A record enters a chain of sales
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
  - assign: {right: nova, at_office: EM, from: Bob, to: Cy}
  - record: {right: nova, at_office: GB}   # enters both sales
registers: separate
expect:
  - at_end: {right: nova, at_offices: [GB], owner: Cy}
---
ipchain: 1
title: A sale reaches all divisions of its seller
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}   # splits off nova/2
  - assign: {right: nova, at_office: EM, from: Bob, to: Ann, part_of: [25]}   # Ann now has two divisions
  - assign: {right: nova, at_office: EM, from: Ann, to: Cy}
expect:
  - at_end: {right: nova/2, owner: Cy}
  - at_end: {right: nova, owner: Cy}
---
ipchain: 1
title: A sale of classes passes all or none
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}
  - id: both
    assign: {right: nova, at_office: EM, from: Ann, to: Cy, part_of: [9, 25]}
expect:
  - outcome: {step: both, is: refused, because: goods-outside-right}
  - at_end: {right: nova, classes: [9], owner: Ann}   # class 9 has not passed either
---
ipchain: 1
title: Each separate register divides only its own part
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}
registers: separate
expect:
  - at_end: {right: nova, at_offices: [EM], classes: [25], owner: Bob}
  - at_end: {right: nova, at_offices: [GB], classes: [9, 25], owner: Ann}   # not yet divided
---
ipchain: 1
title: The end of a licence is forwarded
offices: [EM, GB]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
  - {at: 2028-03-01, license: {right: nova, at_office: EM, from: Ann, to: Cy, territory: [EM, GB]}}
  - {at: 2028-09-01, end-licence: {right: nova, at_office: EM, licensee: Cy}}
recordal: forwarded
expect:
  - at_end: {right: nova, licensees: []}
