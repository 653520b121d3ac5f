ipchain: 1
title: Two of four offices come back from an old copy of their disks
duration: 4 min
offices: [EM, JP, AU, CA]
consensus: pbft
parties: {ann: {name: Ann (invented), home: EM}}
steps:
  - {id: before, at: 10 s, register: {right: mark-1, kind: trade-mark, at_office: EM, owner: ann}}
  - {id: later, at: 90 s, register: {right: mark-2, kind: trade-mark, at_office: EM, owner: ann}}
faults:
  - {id: old-copy, at: 0 s, for: 1 min, disk: {office: [AU, CA], what: rolled-back}}
expect:
  - {id: first-mark, outcome: {step: before, is: final}}
