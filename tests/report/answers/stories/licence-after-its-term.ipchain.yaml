ipchain: 1
offices: [EM, DE, FR, CN]
parties:
  a: {name: Aurora, home: EM}
  b: {name: Borealis, home: DE}
  c: {name: Carpathia, home: FR}
title: Where does the licence count after its term?
steps:
  - {id: file, at: 10 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: a, words: AURORA, nice_classes: [30, 32]}}
  - {id: lic, license: {right: mark, at_office: EM, from: a, to: b, territory: [EM], term: 1 year}}
  - jump: 5 years
