# Examples of the guarantees that docs/concepts/guarantees.md states without one. Each follows that page's opening lines.
---
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
faults:
  - {at: 10 s, for: 5 s, crash: all}
expect:
  - durability
  - at_end: {right: nova, owner: Bob}
---
steps:
  - {at: 2 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}, expect: committed}
faults:
  - {at: 0 s, for: 10 s, retry_storm: {office: JP, every: 10 ms}}   # its clients repeat their requests
expect:
  - request-account
  - limit: {metric: committed_entries, at_most: 1}
---
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - {id: proof, certify: {right: nova, at_office: EM}}
  - {verify: {certificate_of: proof, at_office: JP}, expect: valid}
expect:
  - certificates-verify
---
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - {assign: {right: nova, at_office: EM, from: Ann, to: Bob}, expect: committed}
  - {assign: {right: nova, at_office: EM, from: Ann, to: Cy}, expect: refused}
expect:
  - one-owner
---
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - {assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 25 %, contract: sale}, expect: committed}
  - {assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 25 %, contract: sale}, expect: repeated}
expect:
  - contract-once
---
governance: {rule: majority, veto: [US]}
steps:
  - {id: longer, propose: {at_office: EM, decision: change-rules, becomes: {voting_period: 5 min}}}
  - vote: {proposal: longer, ballots: {EM: yes, GB: yes, JP: yes, US: yes}}
  - {id: end-veto, propose: {at_office: EM, decision: change-rules, becomes: {veto: none}}}
  - vote: {proposal: end-veto, ballots: {EM: yes, GB: yes, JP: yes, US: no}}
expect:
  - decisions-follow-from-ballots
  - only-named-changes
  - decision: {proposal: longer, is: adopted}
  - decision: {proposal: end-veto, is: rejected}   # a majority, but US still has its veto
