ipchain: 1
title: Three amendments of one key close at the same midnight
offices: [EM, GB, JP, US, CN]
consensus: pbft
governance: {voting_period: 2 days, quota_of: cast}
steps:
  - {id: first, at: 2027-03-01, propose: {at_office: US, decision: change-rules, becomes: {quota: 3/4}}}
  - {id: second, propose: {at_office: CN, decision: change-rules, becomes: {quota: 4/5}}}
  - {id: third, propose: {at_office: EM, decision: change-rules, becomes: {quota: 5/6}}}
  - {at: 2027-03-02 09:00, vote: {proposal: first, ballots: {EM: yes}}}
  - {at: 2027-03-02 09:01, vote: {proposal: second, ballots: {EM: yes}}}
  - {at: 2027-03-02 09:02, vote: {proposal: third, ballots: {EM: yes}}}
