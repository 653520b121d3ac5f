ipchain: 1
title: Does an exclusive licence survive a move of the title?
duration: 1 min
offices:
  EM: {}
  MT: {}
  EE: {}
  CH: {}
  JP: {}
  AU: {}
parties:
  aurora: {name: Aurora, home: EM}
  borealis: {name: Borealis, home: EM}
  cedar: {name: Cedar, home: EM}
ledgers:
  a: {offices: [EM, MT, EE]}
  b: {offices: [CH, JP, AU]}
links:
  - {id: ab, between: [a, b]}
steps:
  - {id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29, 30]}}
  - {id: e, extend: {right: mark, at_office: EM, to: [CH]}}
  - {id: l1, license: {right: mark, at_office: EM, from: aurora, to: borealis, territory: [CH], exclusive: yes}}
  - {id: m, move: {right: mark, at_office: EM, to_office: CH}}
  - {id: l2, license: {right: mark, at_office: CH, from: aurora, to: cedar, territory: [CH], exclusive: yes}}
expect:
  - always: one-owner
  - always: one-title
