ipchain: 1
title: A priority is claimed on its last day but one, while the office is down
law: 2027-05
offices: [GB, JP, EM]
parties: [Alder]
steps:
  - {at: 2026-01-15, register: {right: first, kind: trade-mark, at_office: GB, owner: Alder, words: NOVA}}
  - {at: 2026-07-14, register: {right: second, kind: trade-mark, at_office: JP, owner: Alder, words: NOVA, priority_of: first}}
faults:
  - {at: 2026-07-14, for: 3 days, crash: JP}
ask: {ranks_from: second}
