ipchain: 1
title: The owner of the second of two divisions is corrected
law: 2027-04
calendar: 2026-01-13
offices: [DE, FR]
parties:
  ann: {name: Ann (invented), home: DE}
  bob: {name: Bob (invented), home: DE}
  cleo: {name: Cleo (invented), home: DE}
  dan: {name: Dan (invented), home: DE}
steps:
  - register: {right: nova, at_office: DE, owner: ann, kind: trade-mark, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: DE, to: [FR]}
  - assign: {right: nova, at_office: DE, from: ann, to: bob, part_of: [9]}
  - assign: {right: nova, at_office: DE, from: ann, to: cleo, share: 1/3, territory: [DE]}
  - correct: {right: nova/3, at_office: DE, owner: dan, in_place_of: ann}
ask: {owner: nova/3}
