ipchain: 1
title: May a co-owner of a Japanese patent pledge or sell its share alone?
description: |
  In law: both need the other's consent.
  Source: Patent Act of Japan Art. 73(1)
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  borealis: {name: Borealis, home: JP}
  umbra: {name: Umbra, home: JP}
  vesta: {name: Vesta, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: JP}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: JP, from: lumen, to: borealis, share: 1/2}
  - id: pledge-alone
    pledge: {right: drill, at_office: JP, from: borealis, to: umbra}
  - id: pledge-agreed
    pledge: {right: drill, at_office: JP, from: borealis, to: umbra, consent: [lumen]}
  - id: sale-alone
    assign: {right: drill, at_office: JP, from: borealis, to: vesta, share: 1/2}
  - id: sale-agreed
    assign: {right: drill, at_office: JP, from: borealis, to: vesta, share: 1/2, consent: [lumen]}
expect:
  - outcome: {step: pledge-alone, is: refused, because: consent-missing}
  - outcome: {step: pledge-agreed, is: committed}
  - outcome: {step: sale-alone, is: refused, because: consent-missing}
  - outcome: {step: sale-agreed, is: committed}
