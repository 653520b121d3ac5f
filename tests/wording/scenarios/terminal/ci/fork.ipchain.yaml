ipchain: 1
title: A Byzantine leader under Raft
offices: {EM: {}, GB: {}, JP: {}, QM: {name: Meridia, near: EM}}
consensus: {protocol: raft, first_leader: QM}
duration: 2 min
load: {rate: 1/s, until: 30 s}
faults:
  - {at: 5 s, for: 20 s, byzantine: {office: QM, behaviour: equivocate}}
expect:
  - agreement
