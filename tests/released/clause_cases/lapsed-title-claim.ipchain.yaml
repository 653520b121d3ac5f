ipchain: 1
title: A claim to the title is upheld where the mark has no class left
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - jump: 2 years
  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, part_of: [25], territory: [JP]}
  - challenge: {right: nova, at_office: GB, by: Bob, ground: title, part_of: [9]}
  - decide: {right: nova, at_office: GB, upheld: yes}
  - jump: 1 month
  - challenge: {right: nova, at_office: JP, by: Cy, ground: title}
  - decide: {right: nova, at_office: JP, upheld: yes}
ask: {owner: nova}
