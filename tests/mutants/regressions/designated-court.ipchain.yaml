ipchain: 1
title: A designated court protects nothing by its silence
offices: {EM: {}, GB: {}, QP: {name: Court, near: EM, role: court}}
consensus: hub
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: ann}
  - extend: {right: nova, to: [GB, QP]}
  - jump: 2 years
  - renew: {right: nova, at_office: QP}
  - assign: {right: nova, at_office: QP, from: ann, to: bob}
expect: [{id: due-dates, always: due-dates}]
