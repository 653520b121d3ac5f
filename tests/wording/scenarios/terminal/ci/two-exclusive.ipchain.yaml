ipchain: 1
title: Two exclusive licences for one territory
offices: [DE, FR, GB, JP]
consensus: raft
parties: [Uni, Pharma1, Pharma2]
steps:
  - register: {right: drug, kind: patent, at_office: DE, owner: Uni}
  - license: {right: drug, at_office: DE, from: Uni, to: Pharma1, territory: [DE], exclusive: yes}
  - license: {right: drug, at_office: DE, from: Uni, to: Pharma2, territory: [DE], exclusive: yes}
    expect: rejected
expect:
  - at_end: {right: drug, licensees: [Pharma1]}
