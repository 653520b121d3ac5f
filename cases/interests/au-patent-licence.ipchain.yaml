ipchain: 1
title: Does a recorded licence under an Australian patent bind a later buyer?
description: |
  In law: it does. The patentee deals subject to the rights on the register.
  Source: Patents Act 1990 ss. 187, 189(1)
calendar: 2026-01-13
offices: [AU]
parties:
  alder: {name: Alder, home: AU}
  birch: {name: Birch, home: AU}
  cedar: {name: Cedar, home: AU}
steps:
  - register: {right: drill, kind: patent, at_office: AU, owner: alder, words: Drill}
  - jump: 2028-03-07
  - grant: {right: drill, at_office: AU}
  - id: licence
    license: {right: drill, at_office: AU, from: alder, to: birch, territory: [AU], exclusive: yes}
  - jump: 2029-06-05
  - id: sale
    assign: {right: drill, at_office: AU, from: alder, to: cedar}
expect:
  - legal_effect: {of: licence, in: [AU]}
ask:
  - legal_effect: licence
