ipchain: 1
title: May one of two owners of a first filing claim its priority alone in the UK?
description: |
  In law: it may not, and an assignment after the filing does not cure the claim.
  Source: Paris Convention Art. 4A(1); Edwards Lifesciences v Cook Biotech [2009] EWHC 1304 (Pat)
calendar: 2026-01-13
offices: [GB, US]
parties:
  alder: {name: Alder, home: US}
  birch: {name: Birch, home: US}
steps:
  - register: {right: valve, kind: patent, at_office: US, owner: birch, words: Valve}
  - id: half
    assign: {right: valve, at_office: US, from: birch, to: alder, share: 50 %}
  - jump: 2027-01-12
  - register: {right: valve-gb, kind: patent, at_office: GB, owner: alder, words: Valve, priority_of: valve}
  - jump: 2028-09-05
  - id: rest
    assign: {right: valve, at_office: US, from: birch, to: alder, share: 50 %}
expect:
  - priority_date: {right: valve-gb, day: 2027-01-12}
ask:
  - priority_date: valve-gb
