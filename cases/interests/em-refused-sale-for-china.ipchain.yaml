ipchain: 1
title: Does a refused assignment for China alone take the EU mark from its unrecorded buyer?
description: |
  In law: it does not. The second buyer acquired no right in the EU mark.
  Source: EUTMR Art. 27(1)
calendar: 2026-01-13  # Tuesday
offices: [DE, EM, CN]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [EM, CN], route: direct}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: sale
    assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - jump: 7 days  # Tuesday 2026-09-08
  - assign: {right: nova, at_office: CN, from: lumen, to: umbra, territory: [CN], signed: 2026-09-08}
  - record: {right: nova, at_office: EM}
expect:
  - legal_effect: {of: sale, in: [EM]}
