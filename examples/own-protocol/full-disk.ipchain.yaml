ipchain: 1
title: Does the register survive a full disk at the primary?
offices: [EM, JP, US]
consensus: {protocol: my_protocol.py:Naive, block_interval: 200 ms}
duration: 1 min 10 s
load:
  - {register: {kind: trade-mark}, rate: 2 / s, until: 8 s}
faults:
  - {at: 3 s, for: 2 s, disk: {office: EM, what: full}}
expect:
  - always: agreement
