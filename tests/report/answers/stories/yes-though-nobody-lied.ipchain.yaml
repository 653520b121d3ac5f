ipchain: 1
title: Does Raft withstand a dishonest office?
duration: 2 min
offices: {EM: {}, JP: {}, US: {}, QX: {name: Examplia, near: SG}}
consensus: {model: raft, first_leader: EM}
load: [{register: {kind: trade-mark}, rate: 20 / min}]
faults: [{at: 20 s, byzantine: {office: QX, behaviour: equivocate}}]
answers: safe
expect:
  - {id: safe, always: same-ledger}
