ipchain: 1
title: Do the designations survive when the basic mark is cancelled?
offices: [DE, IB, JP, AU]
parties:
  aurora: {name: Aurora Foods, home: DE}
  rival: {name: Rival GmbH, home: DE}
steps:
  - id: file
    at: 10 s
    register: {right: mark, kind: trade-mark, at_office: DE, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: madrid
    say: Aurora designates Japan and Australia under the Madrid Protocol
    extend: {right: mark, at_office: DE, to: [IB, JP, AU]}
  - id: attack
    oppose: {right: mark, at_office: DE, by: rival}
  - id: cancel
    decide: {right: mark, at_office: DE, upheld: yes}
  - jump: 1 year
answers: survive
expect:
  - id: survive
    at_end: {right: mark, status: registered, at_offices: [JP, AU]}
