ipchain: 1
title: May a co-owner license a Kenyan mark?
offices: [KE]
parties: [Ann, Bob, Cleo]
steps:
  - register: {right: nova, kind: trade-mark, words: NOVA, at_office: KE, owner: Ann}
  - assign: {right: nova, at_office: KE, from: Ann, to: Bob, share: 1/2}
  - {id: licence, license: {right: nova, at_office: KE, from: Ann, to: Cleo, territory: [KE]}}
ask: [{legal_effect: licence}, {owner: nova}]
