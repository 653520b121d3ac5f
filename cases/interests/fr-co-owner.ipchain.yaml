ipchain: 1
title: Which licence may a co-owner of a French patent grant alone?
description: |
  In law: a simple one, after notice to the others. An exclusive one needs their consent.
  Source: Code de la propriété intellectuelle Art. L613-29(c), (d)
calendar: 2026-01-13  # Tuesday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
  borealis: {name: Borealis, home: FR}
  umbra: {name: Umbra, home: FR}
steps:
  - register: {right: drill, kind: patent, at_office: FR, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: FR}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: FR, from: lumen, to: borealis, share: 1/2}
  - id: simple
    license: {right: drill, at_office: FR, from: borealis, to: umbra, territory: [FR]}
  - id: exclusive-alone
    license: {right: drill, at_office: FR, from: borealis, to: umbra, territory: [FR], exclusive: yes}
  - id: exclusive-agreed
    license: {right: drill, at_office: FR, from: borealis, to: umbra, territory: [FR], exclusive: yes, consent: [lumen]}
expect:
  - outcome: {step: simple, is: committed}
  - outcome: {step: exclusive-alone, is: refused, because: consent-missing}
  - outcome: {step: exclusive-agreed, is: committed}
