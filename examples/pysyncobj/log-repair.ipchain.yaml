ipchain: 1
title: Does a former leader catch up over a slow link?
offices: [EM, JP, US]
parties: {ann: {name: Ann, home: EM}}
consensus: {protocol: "pysyncobj_core.py:PySyncObj"}
network: {profile: ideal, delay: 30 ms, uplink: 800 kbit/s}
duration: 60 s
load:
  - {rate: 1/s, from: 6 s, until: 8 s, size: 10 KB}
steps:
  - {id: first, at: 14 s, register: {right: one, kind: design, at_office: EM, owner: ann}}
faults:
  - {at: 5 s, for: 6 s, partition: {isolate: leader}}
expect:
  - {eventually: {entry: first}, within: 45 s}
