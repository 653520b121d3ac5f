ipchain: 1
title: A patent application cannot be opposed before it is advertised
offices: [AU]
consensus: hub
steps:
  - register: {right: pump, kind: patent, at_office: AU, owner: ann}
  - challenge: {right: pump, by: bob, ground: opposition}
  - advertise: {right: pump}
