ipchain: 1
title: Two founders withdraw
offices: [DE, EM, GB, JP, US]
steps:
  - {at: 2027-03-01, withdraw: {office: US}}
ask:
  - always: agreement
