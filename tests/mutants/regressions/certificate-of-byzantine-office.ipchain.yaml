ipchain: 1
title: The certificate of a Byzantine office raises no alarm
offices:
  QM: {name: Place QM, near: EM}
  QN: {name: Place QN, near: US}
  QO: {name: Place QO, near: JP}
  QP: {name: Place QP, near: KR}
  QT: {name: Place QT, near: EM}
consensus: {protocol: pbft, validators: [QM, QN, QO, QP]}
governance: {members: [QM, QN, QO, QP, QT]}
steps:
  - register: {right: lamp, kind: design, at_office: QT, owner: ann}
  - {id: issue, certify: {right: lamp}}
  - verify: {certificate_of: issue, at_office: QO}
faults:
  - {at: 0 s, byzantine: {office: QT, behaviour: [nudge-certificates]}}
