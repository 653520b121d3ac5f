ipchain: 1
title: The run ends while an office writes the block in which a title arrives
duration: 4500 ms
offices: [EM, JP]
network: {delay: 10 ms, disk: 1 s}
parties: {ann: {name: Ann, home: EM}}
ledgers: {west: {offices: [EM], consensus: hub}, east: {offices: [JP], consensus: hub}}
links: [{id: bridge, between: [west, east], proof: members, expires: 60 s}]
steps:
  - {id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}
  - {id: out, move: {right: mark, at_office: EM, to_office: JP}}
