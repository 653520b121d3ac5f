ipchain: 1
title: Does QBFT keep one register if one of four offices lies?
offices: 4
consensus: {protocol: qbft.py:Qbft, block_interval: 200 ms}
duration: 20 s
load:
  - {register: {kind: trade-mark}, rate: 2 / s, until: 15 s}
faults:
  - {at: 0 s, byzantine: {office: QM, behaviour: [liar.py:EarlySeals, equivocate, vary]}}
expect:
  - always: agreement
