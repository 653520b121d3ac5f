ipchain: 1
title: A twin that hears the other twin through others does not write to itself
seed: 167
duration: 30 s
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
consensus: {protocol: hotstuff, block_interval: 29 ms, pacemaker_timeout: 117 ms, status_interval: 468 ms}
network: {delay: 13 ms, shape: uniform}
load:
  - {id: filings, rate: 2 / s, share: equal}
faults:
  - {id: pause-4, at: 200 ms, for: 280 ms, pause: [QM, QN, QO, QP]}
  - {id: weak-lines, at: 0 s, loss: {probability: 3 %}}
  - {id: lies-QN, at: 0 s, byzantine: {office: QN, behaviour: [twins, vote-after-timeout]}}
