ipchain: 1
title: A thief sells the mark
offices: [EM, DE, FR]
parties:
  aurora: {name: Aurora Foods, home: EM}
  fence: {name: Nightly Trade, home: DE}
steps:
  - {id: file, at: 10 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA}}
  - {id: theft, at: 40 s, signed_by: thief, assign: {right: mark, at_office: EM, from: aurora, to: fence}}
faults:
  - {at: 30 s, for: 1 min, key: {office: EM, event: stolen}}
