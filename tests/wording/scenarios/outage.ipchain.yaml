ipchain: 1
title: From when does a mark rank that is filed during an outage?
offices: [EM, JP]
consensus: {protocol: hub, first_leader: EM}
dated_by: order
parties: [Ann]
steps:
  - {id: filing, at: 2026-07-13, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
faults:
  - {id: cut, at: 2026-07-13, until: 2026-07-16, partition: {isolate: JP}}
ask:
  - {priority_date: nova, but_for: [cut, dated_by=receipt]}
  - outcome: filing
