ipchain: 1
title: Two offices forget their votes under load
duration: 5 min
offices: [EM, JP, AU, CA]
consensus: tendermint
load: [{register: {kind: trade-mark}, rate: 60 / min}]
faults:
  - {at: 1 min, for: 10 s, disk: {office: JP, what: lose-last-writes}}
  - {at: 2 min, for: 10 s, disk: {office: AU, what: unwitnessed}}
