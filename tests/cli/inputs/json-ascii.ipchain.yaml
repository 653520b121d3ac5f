ipchain: 1
title: Un dépôt à Genève
duration: 1 min
offices: [EM, JP, AU]
parties: {ann: {name: Ann (invented), home: EM}}
steps: [{id: a, at: 10 s, register: {right: m, kind: trade-mark, at_office: EM, owner: ann}}]
expect: [{outcome: {step: a, is: final}}]
