ipchain: 1
title: Is an office that is cut off up to date?
duration: 15 s
offices: [EM, CN]
consensus: {protocol: hub, first_leader: EM}
parties: [Ann, Bob]
steps:
  - {at: 1 s, register: {right: nova, kind: trade-mark, words: NOVA, at_office: EM, owner: Ann}}
  - {at: 5 s, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {id: certificate, at: 8 s, certify: {right: nova, at_office: CN}}
  - verify: {certificate_of: certificate, at_office: EM}
  - {id: query, query: {right: nova, at_office: CN}}
faults:
  - {at: 4 s, partition: {isolate: CN}}
ask: {outcome: query}
