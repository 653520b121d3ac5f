ipchain: 1
title: May a co-owner of a Chinese patent grant an exclusive licence alone?
description: |
  In law: only a simple licence is free; all else needs the other's consent.
  Source: Patent Law of China (2020) Art. 14
calendar: 2026-01-13  # Tuesday
offices: [CN]
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: drill, kind: patent, at_office: CN, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: CN}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: drill, at_office: CN, from: lumen, to: borealis, share: 1/2}
  - id: licence-alone
    license: {right: drill, at_office: CN, from: borealis, to: umbra, territory: [CN], exclusive: yes}
  - id: licence-agreed
    license: {right: drill, at_office: CN, from: borealis, to: umbra, territory: [CN], exclusive: yes, consent: [lumen]}
expect:
  - outcome: {step: licence-alone, is: refused, because: consent-missing}
  - outcome: {step: licence-agreed, is: committed}
