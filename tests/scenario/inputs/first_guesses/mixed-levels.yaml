ipchain: 1
title: Patent licence
nodes: [DPMA, EPO, USPTO]
parties: [Alice, Bob]
steps:
  - register: {at: 1s, name: pump, kind: patent, holder: Alice, at_node: DPMA}
  - at: 10s
    license:
    patent: pump
    from: Alice
    to: Bob
    countries: [Germany]
  - at: 12s
    crash: EPO
    duration: 5s
  - {at: 20s, sell: {patent: pumpp, seller: Alice, buyer: Bobb, node: DPMA}}
faults:
  - {at: 30s, kill: USPTO, for: 5 secs}
