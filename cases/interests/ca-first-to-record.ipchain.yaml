ipchain: 1
title: Who owns a Canadian patent if the second buyer records first, and knew of the first sale?
description: |
  In law: by the words of the statute, the second buyer: an unrecorded transfer is void against a recorded one, with
  no exception for knowledge. Case law was not read.
  Source: Patent Act of Canada s. 49(4)
calendar: 2026-01-13  # Tuesday
offices: [CA]
parties:
  lumen: {name: Lumen, home: CA}
  borealis: {name: Borealis, home: CA}
  umbra: {name: Umbra, home: CA}
steps:
  - register: {right: drill, kind: patent, at_office: CA, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: CA}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: drill, at_office: CA, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: drill, at_office: CA, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: drill, owner: umbra, owner_in_law: umbra}
