ipchain: 1
title: A register records a sale after one territory was resold
offices: [CH, JP, KR]
registers: separate
parties: [Ann, Bob, Cy]
steps:
  - register: {right: m, kind: trade-mark, at_office: CH, owner: Ann, nice_classes: [9]}
  - extend: {right: m, at_office: CH, to: [JP, KR]}
  - assign: {right: m, at_office: JP, from: Ann, to: Bob}
  - assign: {right: m, at_office: CH, from: Ann, to: Bob, territory: [CH]}
  - assign: {right: m/2, at_office: CH, from: Bob, to: Cy}
  - record: {right: m, at_office: KR}
expect:
  - at_end: {right: m, at_offices: [JP, KR], owner: Bob}
  - at_end: {right: m/2, at_offices: [CH], owner: Cy}
