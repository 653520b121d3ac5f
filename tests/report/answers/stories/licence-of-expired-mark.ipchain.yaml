ipchain: 1
title: Does the licence survive when the mark is not renewed?
offices: [EM, DE, FR]
parties:
  aurora: {name: Aurora Foods, home: EM}
  lee: {name: Licensee Ltd, home: DE}
steps:
  - id: file
    at: 10 s
    register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - jump: 1 year
  - id: lic
    license: {right: mark, at_office: EM, from: aurora, to: lee, territory: [EM], exclusive: yes}
  - jump: 11 years
  - id: late
    renew: {right: mark, at_office: EM}
answers: survives
expect:
  - id: survives
    at_end: {right: mark, licensees: [lee]}
