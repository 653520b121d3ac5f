ipchain: 1
title: Under dating by order, a filing that a partition delays counts from the day of its block
law: 2027-02
calendar: 2026-01-13
duration: 50 s
dated_by: order
offices: [EM, DE, FR, CH]
consensus: {model: hub, first_leader: EM}
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
faults:
  - {at: 10 s, for: 10 s, partition: {isolate: CH}}
steps:
  - register: {right: first, kind: trade-mark, at_office: EM, owner: ann, words: NOVA, nice_classes: [9]}
  - jump: 2026-07-10
  - at: 12 s
    register: {right: second, kind: trade-mark, at_office: CH, owner: ann, words: NOVA, nice_classes: [9], priority_of: first}
  - {at: 15 s, jump: 2026-07-14}  # the priority period is over
expect:
  - {id: priority-is-lost, ranks_from: {right: second, day: 2026-07-14}}
