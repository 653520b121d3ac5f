ipchain: 1
title: A certificate is signed again if the key changes while vouchers are gathered
duration: 30 s
offices:
  QM: {name: Place QM, near: EM}
  QO: {name: Place QO, near: JP}
  QQ: {name: Place QQ, near: CN}
  QR: {name: Place QR, near: GB}
consensus: {protocol: hotstuff, block_interval: 25 ms}
network: {delay: 12 ms}
steps:
  - {id: right-1, register: {right: right-1, kind: design, at_office: QM, owner: ann}}
  - {id: step-2, certify: {right: right-1}}
  - {id: step-3, verify: {certificate_of: step-2, at_office: QR}}
  - {id: step-4, at: 0 s, register: {right: right-4, kind: trade-mark, at_office: QM, owner: holder}}
  - {id: step-5, rotate-key: {at_office: QM}}
expect:
  - {id: certificates-verify, always: certificates-verify}
