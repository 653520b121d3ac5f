ipchain: 1
title: Who owns the mark in Russia after the sale?
offices: [EM, RU]
parties: [Ann, Bob, Cleo]
ledgers:
  west: {offices: [EM], consensus: hub}
  east: {offices: [RU], consensus: hub}
links:
  - between: [west, east]
steps:
  - {at: 2 s, register: {right: nova, kind: trade-mark, words: NOVA, at_office: EM, owner: Ann}}
  - extend: {right: nova, at_office: EM, to: [RU]}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
  - license: {right: nova, at_office: RU, from: Ann, to: Cleo, territory: [RU], exclusive: yes}
  - license: {right: nova, at_office: RU, from: Bob, to: Cleo, territory: [RU]}
ask: {owner: nova}
