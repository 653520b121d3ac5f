ipchain: 1
title: Does an exclusive sub-licence under a German patent outlive the head licence?
description: |
  In law: as a rule it does. The decision concerns copyright; the patent senate agreed with it.
  Source: BGH I ZR 24/11 (Take Five), from a secondary source
calendar: 2026-01-13
offices: [DE]
parties:
  alder: {name: Alder, home: DE}
  birch: {name: Birch, home: DE}
  cedar: {name: Cedar, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: alder, words: Drill}
  - jump: 2028-03-07
  - grant: {right: drill, at_office: DE}
  - id: head
    license: {right: drill, at_office: DE, from: alder, to: birch, territory: [DE], exclusive: yes, sublicence: yes}
  - jump: 2028-06-06
  - id: sub
    license: {right: drill, at_office: DE, from: birch, to: cedar, territory: [DE], exclusive: yes}
  - jump: 2029-06-05
  - id: end
    end-licence: {right: drill, at_office: DE, licensee: birch}
  - jump: 2029-09-04
expect:
  - legal_effect: {of: sub, in: [DE]}
  - at_end: {right: drill, licensees: [cedar]}
ask:
  - legal_effect: sub
