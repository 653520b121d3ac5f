ipchain: 1
title: From when is a Chinese patent lost if an annual fee is not paid?
description: |
  In law: an application owes none. After the grant, a fee can be made up for six months; otherwise the patent has
  ended on the day when it was due, so no royalty is owed from then on.
  Source: Patent Law Art. 43; Implementing Regulations Art. 115
calendar: 2026-01-15  # Thursday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: drill, kind: patent, at_office: CN, owner: lumen, fees: played}
  - jump: 1278 days  # Monday 2029-07-16
  - grant: {right: drill, at_office: CN}
  - license: {right: drill, at_office: CN, from: lumen, to: umbra, territory: [CN], royalty: {amount: 1000 CNY, every: 3 months}}
  - jump: 413 days  # Monday 2030-09-02
expect:
  - at_end: {right: drill, status: ceased}
  - owed: {by: umbra, to: lumen, exactly: 2000 CNY}
