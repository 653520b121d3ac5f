ipchain: 1
title: Do three offices keep one register under the naive protocol?
offices: [EM, JP, US]
consensus: {protocol: my_protocol.py:Naive, block_interval: 200 ms}
network: {disk: 100 ms}
duration: 20 s
load:
  - {register: {kind: trade-mark}, rate: 2 / s, until: 15 s}
expect:
  - always: agreement
