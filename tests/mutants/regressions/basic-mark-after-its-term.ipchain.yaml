ipchain: 1
title: A basic mark that is registered after its term takes its designations along from then
duration: 30 s
offices: [EM, IB]
consensus: {protocol: hub, block_interval: 0 s}
steps:
  - {register: {right: right-1, kind: trade-mark, at_office: EM, owner: holder}}
  - {register: {right: right-2, kind: trade-mark, at_office: IB, owner: holder}}
  - {register: {right: right-3, kind: trade-mark, at_office: EM, owner: bank}}
  - {jump: 3113 days}
  - {extend: {right: right-3, to: [IB]}}
  - {jump: 60 days}
  - {grant: {right: right-3, at_office: IB}}
  - {jump: 122 days}
  - {jump: 1162 days}
  - {jump: 2368 days}
  - {jump: 70 days}
  - {advertise: {right: right-3, at_office: EM}}
  - {jump: 183 days}
  - {grant: {right: right-3, at_office: IB}}
expect:
  - {id: due-dates, always: due-dates}
