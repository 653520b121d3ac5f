ipchain: 1
title: Does a former leader catch up over a slow link?
offices: [EM, JP, US]
parties: {ann: {name: Ann, home: EM}}
consensus: {protocol: "pysyncobj_core.py:PySyncObj", relay_window: 0 s}
network: {profile: ideal, delay: 30 ms, bandwidth: 600 kbit/s}
duration: 50 s
load:
  - {rate: 1 / s, at_offices: [EM, JP, US], arrivals: evenly-spaced, from: 6 s, until: 7 s, size: 10000 B}
steps:
  - {id: first, at: 14 s, register: {right: one, kind: design, at_office: EM, owner: ann}}
faults:
  - {at: 5 s, for: 6 s, partition: {isolate: leader}}
expect:
  - {eventually: {entry: first}, within: 30 s}
