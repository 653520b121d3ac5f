ipchain: 1
title: Does an unrecorded licence bind the buyer?
offices: [GB, JP]
consensus: hub
parties: [Ann, Bob, Cleo]
steps:
  - register: {right: nova, kind: trade-mark, words: NOVA, at_office: GB, owner: Ann}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 1 year
  - {id: licence, license: {right: nova, at_office: JP, from: Ann, to: Cleo, territory: [GB]}}
  - jump: 1 month
  - {id: sale, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {id: late-licence, license: {right: nova, at_office: GB, from: Ann, to: Cleo, territory: [GB]}}
ask:
  - {legal_effect: licence, but_for: [sale.notice_of=licence]}
  - owner: nova
  - outcome: late-licence
