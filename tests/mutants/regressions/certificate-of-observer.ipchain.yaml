ipchain: 1
title: The refusal of an observer's certificate raises no alarm
seed: 771086
duration: 30 s
offices:
  QM: {name: Place QM, near: EM}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
  QQ: {name: Place QQ, near: CN}
  QS: {name: Place QS, near: AU}
consensus: {protocol: pbft, validators: [QM, QP, QQ, QS]}
steps:
  - {id: right-1, register: {right: right-1, kind: design, at_office: QO, owner: ann}}
  - {id: step-2, certify: {right: right-1}}
  - {id: step-3, verify: {certificate_of: step-2, at_office: QM}}
faults:
  - {at: 0 s, for: 1 s, reorder: {probability: 70 %}}
  - {at: 0 s, retry_storm: {office: QO, every: 200 ms, elsewhere: yes}}
expect:
  - {id: certificates-verify, always: certificates-verify}
