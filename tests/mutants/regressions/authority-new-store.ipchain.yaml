ipchain: 1
title: A new store needs no block where every office must sign in turn
duration: 11 s
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
consensus: {protocol: authority, block_interval: 0 s, spacing: 100 %, turn_timeout: 130 ms}
network: {profile: ideal, delay: 10 ms}
steps:
  - {at: 1500 ms, new-store: {at_office: QO}}
  - {id: filing, at: 3500 ms, register: {right: lamp, kind: design, at_office: QM, owner: ann}}
faults:
  - {at: 500 ms, for: 400 ms, disk: {office: QO, what: lost}}
expect:
  - {id: filing-is-committed, eventually: {entry: filing, at_offices: [QM, QN, QO, QP]}, within: 5 s}
