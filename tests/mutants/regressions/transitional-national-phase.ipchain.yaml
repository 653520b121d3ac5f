ipchain: 1
title: A national phase has the transitional law of its international filing
calendar: 1988-07-02
duration: 30 s
offices: [GB, US]
consensus: {protocol: hub, block_interval: 0 s}
network: {delay: 1 ms}
steps:
  - {jump: 366 days}
  - {jump: 600 days}
  - {jump: 600 days}
  - {register: {right: right-4, kind: patent, at_office: US, owner: bank}}
  - {jump: 427 days}
  - {register: {right: right-6, kind: patent, at_office: US, owner: bank}}
  - {jump: 30 days}
  - {jump: 345 days}
  - {register: {right: right-9, kind: patent, at_office: GB, owner: bank, words: TOLD, priority_of: right-6}}
  - {jump: 364 days}
  - {extend: {right: right-9, to: [US]}}
  - {jump: 600 days}
  - {jump: 2010 days}
  - {jump: 4000 days}
  - {jump: 600 days}
  - {grant: {right: right-9, at_office: US}}
expect:
  - {id: due-dates, always: due-dates}
