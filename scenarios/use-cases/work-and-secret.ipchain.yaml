# To change this scenario: ipchain scenarios copy work-and-secret
ipchain: 1
title: Can copyright be assigned in Germany, and can a trade secret?
description: >
  Neither right needs registration, and a deposit only dates it. German copyright can be licensed
  but not assigned, and ends 70 years after the author's death. A trade secret gives no
  protection against independent discovery. Everything here is simulated and has no legal effect.
tags: [work, secret, deposit]
calendar: 2026-03-02
duration: 1 min

offices: [DE, CH, JP]
parties:
  ada:   {name: Ada Writer (invented), home: DE}
  lumen: {name: Lumen Lamps (invented), home: DE}
  umbra: {name: Umbra Press (invented), home: DE}
consensus: raft

steps:
  - label: Ada deposits the manuscript of her novel
    deposit: {right: novel, at_office: DE, by: ada, kind: work, text: It was a bright night at the lighthouse.}
  - label: Lumen deposits the recipe of a glaze
    deposit: {right: glaze, at_office: DE, by: lumen, kind: secret, text: Fire the glaze twice.}
  - id: sell-the-secret
    label: Lumen assigns the trade secret to Umbra
    assign: {right: glaze, at_office: DE, from: lumen, to: umbra}
  - id: sell-the-work
    label: Ada tries to assign her copyright to Umbra
    assign: {right: novel, at_office: DE, from: ada, to: umbra}
  - id: license-the-work
    label: She grants an exclusive licence instead
    license: {right: novel, at_office: DE, from: ada, to: umbra, territory: [DE], exclusive: yes}
  - label: Four years pass
    jump: 4 years
  - label: Ada dies
    death: {right: novel, at_office: DE}

expect:
  - id: a-work-is-not-sold
    outcome: {step: sell-the-work, is: refused, because: not-transferable}
    workstream: use-cases
    why: German copyright passes only on death (UrhG s. 29(1))
  - outcome: {step: sell-the-secret, is: committed}
    workstream: use-cases
  - legal_effect: {of: license-the-work, in: [DE]}
    workstream: use-cases
    why: Licences are allowed (UrhG s. 29(2))
  - at_end: {right: novel, owner: ada, status: in-force}
    workstream: use-cases
  - at_end: {right: glaze, owner: umbra}
    workstream: use-cases

ask:
  - outcome: sell-the-work
    but_for: [central=DE]
  - outcome: sell-the-secret
