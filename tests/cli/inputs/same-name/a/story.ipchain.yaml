ipchain: 1
title: Story a
duration: 2 min
offices: [EM, JP, AU]
parties: {ann: {name: Ann (invented), home: EM}}
steps: [{id: s, at: 10 s, register: {right: m, kind: trade-mark, at_office: EM, owner: ann}}]
expect: [{id: x, outcome: {step: s, is: refused}}]
