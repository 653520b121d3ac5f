ipchain: 1
title: A decision on the title settles earlier claims, also if it names the last buyer
calendar: 2027-10-12
offices: [DE]
consensus: hub
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: ann}
  - assign: {right: nova, from: ann, to: bob}
  - assign: {right: nova, from: ann, to: cat, signed: 2027-07-12}
  - assign: {right: nova, from: bob, to: dan}
  - challenge: {right: nova, by: ann, ground: title}
  - decide: {right: nova, upheld: yes}
  - challenge: {right: nova, by: dan, ground: title}
  - decide: {right: nova, upheld: yes}
expect:
  - {id: owner, at_end: {right: nova, owner_in_law: dan}}
