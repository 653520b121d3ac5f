# Source: European Convention on the Calculation of Time-Limits, Article 3(1).
ipchain: 1
title: Does a ballot on the last day of a three-month period count?
offices: [DE, FR, GB]
governance: {voting_period: 3 months}
steps:
  - {id: motion, at: 2027-03-02, propose: {at_office: DE, decision: upgrade, version: schema 2}}
  - {at: 2027-03-09, vote: {proposal: motion, ballots: {DE: yes}}}
  - {at: 2027-06-02, vote: {proposal: motion, ballots: {FR: yes}}}
ask:
  - decision: motion
expect:
  - decision: {proposal: motion, is: adopted}
