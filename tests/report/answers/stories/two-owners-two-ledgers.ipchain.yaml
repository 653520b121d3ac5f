ipchain: 1
title: Who owns the mark in Russia after the sale?
offices: [EM, MT, EE, RU, CN, IN]
parties:
  aurora: {name: Aurora Foods, home: EM}
  volga: {name: Volga Trading, home: RU}
  c: {name: Carpathia, home: RU}
ledgers:
  europe: {offices: [EM, MT, EE]}
  east: {offices: [RU, CN, IN]}
links:
  - {id: bridge, between: [europe, east]}
faults:
  - {at: 40 s, relay: {link: bridge, what: silent}}  # so the news of the sale never arrives
steps:
  - {id: file, at: 10 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}}
  - {id: ext, extend: {right: mark, at_office: EM, to: [RU]}}
  - {id: sale, at: 50 s, assign: {right: mark, at_office: EM, from: aurora, to: volga}}
  - {id: lic, license: {right: mark, at_office: RU, from: aurora, to: c, territory: [RU], exclusive: yes}}
  - {id: lic2, license: {right: mark, at_office: RU, from: volga, to: c, territory: [RU]}}
