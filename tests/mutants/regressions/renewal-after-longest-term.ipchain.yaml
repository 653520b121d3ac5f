ipchain: 1
title: A design is renewed after the longest term of its only designation, and extended again
offices: [DE, EM, CA]
consensus: hub
steps:
  - register: {right: lamp, kind: design, at_office: DE, owner: ann}
  - extend: {right: lamp, to: [CA]}
  - jump: 59 months
  - renew: {right: lamp, at_office: DE}
  - jump: 5 years
  - renew: {right: lamp, at_office: DE}
  - jump: 5 years
  - renew: {right: lamp, at_office: DE}
  - jump: 2 months
  - extend: {right: lamp, at_office: DE, to: [EM]}
  - correct: {right: lamp, at_office: EM, grounds: a remark}
expect: [{id: due-dates, always: due-dates}]
