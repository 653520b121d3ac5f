ipchain: 1
title: Two offices record a licence of a division that neither has split off
offices: [DE, AU, KR]
registers: separate
parties: [Ann, Bob, Cy]
steps:
  - register: {right: m, kind: trade-mark, at_office: DE, owner: Ann, nice_classes: [9, 25]}
  - extend: {right: m, at_office: DE, to: [AU, KR]}
  - assign: {right: m, at_office: DE, from: Ann, to: Cy, part_of: [25]}
  - license: {right: m/2, at_office: AU, from: Ann, to: Bob, territory: [DE], royalty: {amount: 1000 USD, every: 1 month}}
  - license: {right: m/2, at_office: KR, from: Ann, to: Bob, territory: [DE], royalty: {amount: 1000 USD, every: 1 month}}
  - jump: 45 days
expect:
  - owed: {by: Bob, to: Ann, exactly: 1000 USD}
