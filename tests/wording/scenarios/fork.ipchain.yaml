ipchain: 1
title: Does a Byzantine leader fork the ledger?
duration: 8 s
offices: {QM: {name: Meridia, near: EM}, GB: {}, JP: {}, US: {}}
consensus: {protocol: raft, first_leader: QM}
load:
  - {register: {kind: trade-mark}, rate: 1 / s, arrivals: evenly-spaced, from: 2 s, until: 4 s}
faults:
  - {at: 1 s, byzantine: {office: QM, behaviour: equivocate}}
ask: {always: agreement}
