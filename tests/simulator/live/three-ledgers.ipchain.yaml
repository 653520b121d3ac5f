ipchain: 1
title: Does a licence cross three ledgers while offices, lines and relayers fail?
description: >
  A mark is extended over two links, and a licence follows it. A court on the last ledger then stops all dealings.
  The consortia are invented. Simulated, no legal effect.
duration: 90 s

offices:
  EM: {}
  AU: {}
  BR: {}
  JP: {}
  GB: {}
  CA: {}
  MA: {}
  QP: {name: Patent Court, near: MA, role: court}
  SG: {}

parties:
  aurora: {name: Aurora Foods (invented), home: EM}
  atlas:  {name: Atlas Grocers (invented), home: MA}
  volga:  {name: Volga Trading (invented), home: RU}

ledgers:
  west:   {offices: [EM, AU, BR], consensus: raft}
  middle: {offices: [JP, GB, CA, BR], consensus: pbft}      # Brazil sits on two ledgers
  east:   {offices: [MA, QP, SG], consensus: raft}

links:
  - {id: first,  between: [west, middle], relayers: 2}
  - {id: second, between: [middle, east], relayers: 1}

steps:
  - id: file-mark
    at: 4 s
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: to-middle
    extend: {right: aurora-mark, at_office: EM, to: [GB]}
  - id: to-east
    extend: {right: aurora-mark, at_office: GB, to: [MA]}
  - id: next-week
    jump: 7 days
  - id: licence
    license: {right: aurora-mark, at_office: GB, from: aurora, to: atlas, territory: [MA], term: 3 years}
  - id: licence-in-morocco
    recognise: {entry_of: licence, at_office: MA}
  - id: second-licence
    license: {right: aurora-mark, at_office: GB, from: aurora, to: volga, territory: [MA], term: 1 year}
  - id: sale
    assign: {right: aurora-mark, at_office: GB, from: aurora, to: atlas}
  - id: order                      # after the dealings at GB, whose outcomes would race with its copy
    freeze: {right: aurora-mark, at_office: QP, grounds: the origin of the goods is disputed}
  - id: second-in-morocco
    recognise: {entry_of: second-licence, at_office: MA}

faults:
  - {id: forger,     at: 2 s,               for: 12 s, relay: {link: first, what: forging, relayers: 1}}
  - {id: crash,      after: file-mark,      for: 8 s,  crash: CA}
  - {id: silent,     after: to-middle,      for: 4 s,  relay: {link: second, what: silent}}
  - {id: standstill, after: to-middle,      for: 6 s,  crash: all, ledger: east}
  - {id: repeater,   after: to-east,        for: 12 s, relay: {link: second, what: repeating}}
  - {id: cut,        after: to-east,        for: 6 s,  partition: [[EM, BR], [AU]], ledger: west}
  - {id: pause,      after: licence,        for: 3 s,  pause: SG}
  - {id: no-broker,  after: order,          for: 3 s,  broker: down, ledger: west}
  - {id: slow,       after: order,          for: 5 s,  relay: {link: second, what: slow, delay: 2 s}}

answers: the-licence-counts
expect:
  - {id: the-licence-counts, outcome: {step: licence-in-morocco, is: final}}
  - {id: the-order-binds,    outcome: {step: second-in-morocco, is: refused, because: frozen}}
  - {id: no-sale-elsewhere,  outcome: {step: sale, is: refused, because: title-elsewhere}}
  - {id: three-of-four,      limit: {metric: recognised, exactly: 3/4}}
