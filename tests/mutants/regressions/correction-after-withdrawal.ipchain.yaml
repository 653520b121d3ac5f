ipchain: 1
title: A designation that was withdrawn at WIPO can be corrected
offices: {GB: {}, IB: {}, QP: {name: Place QP, near: KR}}
consensus: hub
steps:
  - register: {right: lamp, kind: design, at_office: IB, owner: ann}
  - extend: {right: lamp, to: [GB, QP]}
  - surrender: {right: lamp, at_office: IB}
  - correct: {right: lamp, at_office: QP, grounds: a remark}
  - grant: {right: lamp, at_office: IB}
