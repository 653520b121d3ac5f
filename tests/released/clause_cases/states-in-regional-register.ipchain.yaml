ipchain: 1
title: A sub-licence at the EUIPO names a member state with a national mark, and a country outside the EU
law: 2027-06
calendar: 2027-01-04
consensus: hub
offices: [GB, EM, DE]
parties: [Ann, Bob, Cy]
registers: separate
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}
  - extend: {right: nova, at_office: GB, to: [EM, DE], route: direct}
  - jump: 2 years
  - license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [DE], sublicence: yes}
  - id: sub-licence
    license: {right: nova, at_office: EM, from: Bob, to: Cy, territory: [DE, GB]}
ask: {outcome: sub-licence}
