ipchain: 1
title: One office records a sale while another is still processing it
law: 2027-05
consensus: hub
offices: {EM: {recordal_time: 10 days}, CN: {recordal_time: 6 months}}
parties: [Alder, Birch]
recordal: each-office
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: CN, owner: Alder, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: CN, to: [EM], route: direct}}
  - {id: sale, at: 2028-03-01, assign: {right: nova, at_office: CN, from: Alder, to: Birch}}
ask: {legal_effect: {of: sale, as_of: 2028-04-03}}
