ipchain: 1
title: Is primary and backups faster than Raft?
offices: {EM: {weight: 16}, JP: {weight: 9}, US: {weight: 4}}
plugins:
  bursts: {load: my_study.py:bursts, with: {size: 4}}
  block_size: {metric: my_study.py:BlockSize}
governance: my_study.py:square_root
network: {shape: my_study.py:spikes}
duration: 12 s
steps:
  - id: motion
    at: 3 s
    propose: {at_office: EM, decision: upgrade, version: "2"}
  - vote: {proposal: motion, ballots: {EM: yes, JP: no, US: yes}}
load:
  - {register: {kind: trade-mark}, rate: 1 / s, arrivals: bursts, until: 8 s}
expect:
  - always: my_study.py:PrimaryFirst
    where: {consensus: own}
  - always: my_study.py:all_served
  - decision: {proposal: motion, is: adopted}
  - limit: {metric: block_size, stat: max, at_least: 2}
variants:
  consensus:
    raft: {protocol: raft, block_interval: 200 ms, first_leader: EM}
    own: {protocol: my_protocol.py:PrimaryBackup, block_interval: 200 ms}
compare:
  axes: {consensus: [raft, own]}
  seeds: 1-20
  metrics: [commit_latency, messages_per_entry, block_size]
