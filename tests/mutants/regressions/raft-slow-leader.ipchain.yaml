ipchain: 1
title: The offices replace a Raft leader whose delay is several timeouts
seed: 641
duration: 16 s 363 ms 200 us
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
  QQ: {name: Place QQ, near: CN}
consensus:
  protocol: raft
  block_interval: 10 ms
  heartbeat_interval: 169 ms
  election_timeout: [338 ms, 676 ms]
  commit_notice: no
  relay_window: 0 s
network: {profile: ideal, delay: 26 ms, jitter: 11 ms 180 us, shape: exponential, duplicate: 5 %, disk: 100 us}
steps:
  - {id: right-1, at: 11 s 293 ms 200 us, register: {right: right-1, kind: design, at_office: QM, owner: ann}}
  - {id: right-2, at: 305 ms 496 us, register: {right: right-2, kind: trade-mark, at_office: QM, owner: ann}}
  - {id: right-3, at: 1 s 645 ms 462 us, register: {right: right-3, kind: trade-mark, at_office: QQ, owner: ann}}
  - {id: right-4, at: 2 s 245 ms 268 us, register: {right: right-4, kind: trade-mark, at_office: QM, owner: ann}}
  - {id: right-5, at: 2 s 672 ms 971 us, register: {right: right-5, kind: trade-mark, at_office: QM, owner: ann}}
faults:
  - {at: 1 s 765 ms 226 us, for: 983 ms 774 us, duplicate: {probability: 36 %, spread: 169 ms}}
  - {at: 1 s 688 ms 328 us, for: 1 s 60 ms 672 us, duplicate: {probability: 31 %, spread: 1 s 690 ms}}
  - {at: 1 s 596 ms 504 us, for: 151 ms 403 us, duplicate: {office: QN, probability: 34 %, spread: 16 ms 900 us}}
  - {at: 414 ms 766 us, for: 378 ms 975 us, duplicate: {probability: 36 %, spread: 1 s 690 ms}}
  - {at: 2 s 749 ms, for: 13 s 614 ms 200 us, latency: {office: QP, delay: +1 s 352 ms}}
expect:
  - {id: filing-is-committed, eventually: {entry: right-1, at_offices: [QM, QN, QQ]}, within: 5 s 70 ms}
