# To change this scenario: ipchain scenarios copy second-ledger
ipchain: 1
title: Is an assignment committed despite a freezing order, on one shared ledger and on two linked ones?
description: >
  The same steps run on one shared ledger, on two that share everything, and on two that
  share only the records of title. One assignment follows a freezing order at once, and a
  second follows a minute later. The consortia are invented. Simulated, no legal effect.
tags: [several-ledgers]
duration: 2 min

offices:
  EM: {}
  MT: {}
  EE: {}
  RU: {}
  QP: {name: Patent Court, near: RU, role: court}
  QN: {name: Standards Agency, near: RU}

parties:
  aurora: {name: Aurora Foods (invented),  home: EM}
  volga:  {name: Volga Trading (invented), home: RU}

variants:
  ledgers:
    one: {}
    two: {europe: {offices: [EM, MT, EE]}, east: {offices: [RU, QP, QN]}}
  links:
    none:        []
    everything:  [{id: bridge, between: [europe, east]}]
    titles-only: [{id: bridge, between: [europe, east], shares: [title]}]

compare:
  axes: {ledgers: [one, two], links: [none, everything, titles-only]}
  exclude: [{ledgers: one, links: everything}, {ledgers: one, links: titles-only}, {ledgers: two, links: none}]
  labels:
    ledgers: {one: one ledger, two: two ledgers}
    links:
      none: no link
      everything: a link that shares everything
      titles-only: a link that shares only titles
  seeds: 1-20
  metrics: [crossed.total, news_time.max]

steps:
  - id: file-aurora
    at: 10 s
    label: Aurora files a mark at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [30]}
  - id: extend-aurora
    label: It is extended to Rospatent
    extend: {right: aurora-mark, at_office: EM, to: [RU]}
  - id: file-boreal
    label: Aurora files a second mark
    register: {right: boreal-mark, kind: trade-mark, at_office: EM, owner: aurora, words: BOREAL, nice_classes: [29]}
  - id: extend-boreal
    label: That is extended too
    extend: {right: boreal-mark, at_office: EM, to: [RU]}
  - id: first-order
    at: 30 s
    label: The court freezes the first mark, AURORA
    freeze: {right: aurora-mark, at_office: QP}
  - id: sale-at-once
    label: Aurora assigns it at EUIPO as soon as the order is on the court's ledger
    assign: {right: aurora-mark, at_office: EM, from: aurora, to: volga}
  - id: second-order
    at: 40 s
    label: The court freezes the second mark, BOREAL
    freeze: {right: boreal-mark, at_office: QP}
  - id: sale-later
    at: 100 s
    label: Aurora assigns that one a minute later
    assign: {right: boreal-mark, at_office: EM, from: aurora, to: volga}

expect:
  - id: one-ledger-has-no-window
    outcome: {step: sale-at-once, is: refused, because: frozen}
    where: {ledgers: one}
    workstream: regulation
  - id: the-order-arrives
    outcome: {step: sale-later, is: refused, because: frozen}
    where: {links: [none, everything]}
    workstream: regulation
    why: Once the order has arrived, two ledgers decide as a single one does
  - id: the-window-is-short
    limit: {metric: news_time, below: 5 s}
    where: {ledgers: two}
    workstream: technical-standards
  - id: only-the-first-sale-can-cross
    limit: {metric: crossed, at_most: 1}
    where: {links: everything}
    workstream: regulation
  - id: an-unshared-order-stops-nothing
    limit: {metric: crossed, exactly: 2}
    where: {links: titles-only}
    workstream: governance
    why: What a link does not share never arrives

ask:
  outcome: sale-at-once
