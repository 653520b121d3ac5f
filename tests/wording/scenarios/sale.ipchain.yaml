ipchain: 1
title: Does the sale commit in time?
duration: 20 s
offices: [EM, GB, JP, US]
consensus: pbft
parties: [Ann, Bob]
steps:
  - {id: filing, at: 2 s, register: {right: nova, kind: trade-mark, words: NOVA, at_office: JP, owner: Ann}}
  - {id: sale, at: 8 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}
ask: {owner: nova}
expect:
  - {id: fast, limit: {metric: commit_latency, stat: max, below: 5 s}}
