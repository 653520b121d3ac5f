ipchain: 1
title: Can a pledged mark be sold?
offices: [EM, CN, JP]
parties:
  aurora: {name: Aurora Foods, home: EM}
  bank: {name: Big Bank, home: EM}
  buyer: {name: Buyer Ltd, home: JP}
steps:
  - id: file
    at: 10 s
    register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: pledge
    freeze: {right: mark, at_office: EM, by: bank, grounds: pledge}
  - id: release
    unfreeze: {right: mark, at_office: EM, by: bank}
  - id: sale
    assign: {right: mark, at_office: EM, from: aurora, to: buyer}
answers: sold
expect:
  - id: sold
    outcome: {step: sale, is: final}
