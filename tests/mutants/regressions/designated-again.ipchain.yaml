ipchain: 1
title: An office that was once silent can be designated again
offices: {EM: {}, GB: {review: 10 s}, JP: {}}
consensus: hub
duration: 60 s
steps:
  - {at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: ann}}
  - {at: 2 s, extend: {right: nova, to: [GB]}}
  - {at: 3 s, jump: 2 years}
  - {at: 4 s, surrender: {right: nova, at_office: GB}}
  - {at: 5 s, extend: {right: nova, at_office: EM, to: [GB]}}
  - {at: 30 s, assign: {right: nova, at_office: GB, from: ann, to: bob}}
  - {at: 31 s, jump: 2 years}
  - {at: 32 s, license: {right: nova, at_office: GB, from: bob, to: cat, territory: [GB]}}
