ipchain: 1
offices: [EM, DE, FR, CN]
parties:
  a: {name: Aurora, home: EM}
  b: {name: Borealis, home: DE}
  c: {name: Carpathia, home: FR}
title: Is the office that is cut off for good up to date?
steps:
  - {id: file, at: 10 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: a, words: AURORA, nice_classes: [30, 32]}}
  - {id: sale, at: 40 s, assign: {right: mark, at_office: EM, from: a, to: b}}
  - {id: cert, at: 60 s, certify: {right: mark, at_office: CN}}
  - {id: v, verify: {certificate_of: cert, at_office: DE}}
  - {id: q, query: {right: mark, at_office: CN}}
faults:
  - {at: 30 s, partition: {isolate: CN}}
