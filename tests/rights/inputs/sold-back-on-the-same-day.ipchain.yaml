ipchain: 1
title: A sale of one class is made again after a sale back on the same day
offices: [CA, EM, JP]
registers: cross-checked
calendar: 2026-03-02
parties: [Ann, Bob]
steps:
  - register: {right: m, kind: trade-mark, at_office: CA, owner: Ann, nice_classes: [9, 25]}
  - assign: {right: m, at_office: CA, from: Ann, to: Bob, share: 25 %, signed: 2026-03-02}
  - assign: {right: m, at_office: CA, from: Ann, to: Bob, share: 25 %, part_of: [9], signed: 2026-03-02}
  - assign: {right: m, at_office: CA, from: Bob, to: Ann, share: 25 %}
  - {assign: {right: m, at_office: CA, from: Ann, to: Bob, share: 25 %, part_of: [9], signed: 2026-03-02}, expect: committed}
