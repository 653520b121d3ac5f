ipchain: 1
title: A class is sold and bought back, and then the whole mark is sold
offices: [EM, GB]
parties: [Alder, Birch, Cedar]
steps:
  - {at: 2027-02-01, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2029-02-06, assign: {right: nova, at_office: EM, from: Alder, to: Birch, part_of: [25]}}
  - {at: 2030-02-05, assign: {right: nova, at_office: EM, from: Birch, to: Alder, part_of: [25]}}
  - {at: 2031-02-04, assign: {right: nova, at_office: EM, from: Alder, to: Cedar}}
ask: {owner: nova}
expect:
  - at_end: {right: nova/2, owner: Cedar}
