ipchain: 1
title: Is the patent granted?
offices: [JP, DE, US]
parties:
  a: {name: Aurora, home: JP}
steps:
  - {id: file, at: 10 s, register: {right: pump, kind: patent, at_office: JP, owner: a}}
  - {id: grant, say: JPO grants the patent, decide: {right: pump, at_office: JP, upheld: yes}}
