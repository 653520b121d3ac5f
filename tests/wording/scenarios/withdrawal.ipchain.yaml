ipchain: 1
title: Does a licence outlive the application?
offices: [EM, US]
consensus: hub
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, words: NOVA, at_office: EM, owner: Ann}
  - {id: abroad, extend: {right: nova, at_office: EM, to: [US], route: madrid}}
  - {id: licence, license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM]}}
  - jump: 10 days
  - surrender: {right: nova, at_office: EM, consent: [Bob]}
ask:
  - status: {right: nova, at_office: EM}
  - legal_effect: licence
  - legal_effect: abroad
