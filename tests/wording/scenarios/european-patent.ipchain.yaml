ipchain: 1
title: Is a European patent in force in Germany?
offices: [EP, DE]
consensus: hub
parties: [Ann]
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: Ann}
  - jump: 2 years
  - grant: {right: drill, at_office: EP}
  - {id: validation, extend: {right: drill, at_office: EP, to: [DE], route: direct}}
ask:
  - status: {right: drill, at_office: DE}
  - status: drill
  - outcome: validation
