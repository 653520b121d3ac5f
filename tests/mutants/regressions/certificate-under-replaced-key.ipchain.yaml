ipchain: 1
title: A certificate under a key that the ledger has replaced raises no alarm
seed: 2
duration: 30 s
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QP: {name: Place QP, near: KR}
  QQ: {name: Place QQ, near: CN}
  QR: {name: Place QR, near: GB}
consensus:
  protocol: pbft
  block_interval: 10 ms
  block_size: 1
  validators: [QM, QP, QQ, QR]
  view_change_timeout: 100 ms
  status_interval: 400 ms
governance: {model: one-office-one-vote, members: [QM, QN, QP, QQ, QR]}
network: {delay: 6 ms, jitter: 2 ms 640 us}
steps:
  - {id: right-1, register: {right: right-1, kind: design, at_office: QN, owner: ann}}
  - {id: step-2, certify: {right: right-1}}
  - {id: step-3, verify: {certificate_of: step-2, at_office: QR}}
  - {id: step-4, at: 58 ms, rotate-key: {at_office: QN}}
  - {id: step-5, at: 0 s, register: {right: right-5, kind: patent, at_office: QN, owner: holder}}
faults:
  - {at: 0 s, byzantine: {office: QM, behaviour: [garbage-signatures]}}
expect:
  - {id: certificates-verify, always: certificates-verify}
