ipchain: 1
title: A grant that was received before the filing does not shorten the least term
calendar: 1968-10-12
duration: 30 s
offices: [US]
consensus: hub
steps:
  - {register: {right: right-1, kind: patent, at_office: US, owner: holder}}
  - {received_on: 1968-10-11, grant: {right: right-1}}
expect:
  - {id: register-rules, always: register-rules}
