ipchain: 1
title: A rule enters into force next January
offices: [DE, EM, GB]
steps:
  - {id: motion, at: 2027-06-01, propose: {at_office: EM, decision: upgrade, version: schema 2, in_force_from: 2028-01-01}}
ask:
  - decision: motion
