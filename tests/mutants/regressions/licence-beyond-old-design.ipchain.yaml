ipchain: 1
title: A licence cannot outlast an old design that is not renewable
calendar: 2000-12-11
duration: 30 s
offices: [CA]
consensus: {protocol: hub, block_interval: 0 s}
steps:
  - {jump: 3816 days}
  - {register: {right: right-2, kind: design, at_office: CA, owner: licensee}}
  - {jump: 3653 days}
  - {license: {right: right-2, to: buyer, term: 4 years}}
expect:
  - {id: due-dates, always: due-dates}
