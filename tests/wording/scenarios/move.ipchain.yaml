ipchain: 1
title: Does the title move to another ledger?
duration: 20 s
offices: [EM, JP]
parties: [Ann]
ledgers:
  west: {offices: [EM], consensus: hub}
  east: {offices: [JP], consensus: hub}
links:
  - between: [west, east]
steps:
  - {at: 2 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {id: move, move: {right: nova, at_office: EM, to_office: JP}}
ask: [{outcome: move}, {always: one-title}]
