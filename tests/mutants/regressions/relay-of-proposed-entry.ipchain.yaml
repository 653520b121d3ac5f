ipchain: 1
title: A buffered entry that its office has proposed itself holds no later one back
seed: 2680
duration: 7 s 897 ms 800 us
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
consensus:
  protocol: authority
  block_interval: 0 s
  block_size: 3
  turn_timeout: 100 ms
  turn_timeout_cap: 800 ms
  status_interval: 400 ms
  relay_window: 1 s
network: {profile: ideal, delay: 6 ms 250 us, jitter: 1 ms 562 us, shape: uniform, duplicate: 20 %, disk: 500 us}
steps:
  - id: step-1
    at: 0 s
    register: {right: right-1, kind: trade-mark, at_office: QN, owner: holder, nice_classes: [9, 25, 42]}
  - {id: step-2, after: step-1, extend: {right: right-1, to: [QO]}}
  - id: step-3
    after: step-1
    license: {right: right-1, at_office: QN, from: holder, to: licensee, territory: [QN]}
  - {id: step-4, after: step-3, jump: 1 day}
  - id: step-5
    after: step-4
    license: {right: right-1, at_office: QN, from: licensee, to: rival, territory: [QN]}
  - {id: step-6, after: step-5, certify: {right: right-1, at_office: QN}}
  - id: step-7
    after: step-6
    license: {right: right-1, at_office: QN, from: holder, to: licensee, territory: [QN]}
  - id: step-8
    after: step-7
    assign: {right: right-1, at_office: QN, from: holder, to: buyer, part_of: [9, 42]}
  - {id: step-9, after: step-8, record: {right: right-1, at_office: QO}}
  - id: step-10
    after: step-8
    license: {right: right-1, at_office: QN, from: holder, to: licensee, territory: [QN]}
  - {id: right-11, at: 795 ms 730 us, register: {right: right-11, kind: trade-mark, at_office: QO, owner: ann}}
expect:
  - {id: steady-leader, always: steady-leader}
