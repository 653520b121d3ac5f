ipchain: 1
title: Is a Swiss mark renewed if the request arrives on the last day of grace and is entered a week later?
description: |
  In law: the request must be filed within six months after the expiry; the day of the entry does not matter.
  Source: Swiss MSchG Art. 10(3)
calendar: 2026-01-14  # Wednesday
dated_by: {model: receipt, at_most: 14 days}
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  vesta: {name: Vesta, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3841 days  # Monday 2036-07-21
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: CH, owner: vesta, words: OTHER, nice_classes: [1]}
  - id: renewal
    received_on: 2036-07-14
    renew: {right: nova, at_office: CH}
expect:
  - outcome: {step: renewal, is: committed}
  - at_end: {right: nova, status: registered}
