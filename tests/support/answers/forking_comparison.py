"""A short comparison in which a lying leader forks Raft's ledger and not PBFT's."""

LIED_TO = """\
ipchain: 1
title: Who bears a lie
duration: 20 s
offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
variants:
  consensus:
    trusting: {model: raft, first_leader: QM}
    wary: {model: pbft, first_leader: QM}
compare: {axes: {consensus: [trusting, wary]}, seeds: 1-2, metrics: [throughput]}
measure: {bootstrap: 200}
load:
  - {id: filings, register: {kind: patent}, rate: 2 / s, share: equal, until: 15 s}
faults:
  - {id: lies, at: 2 s, for: 10 s, byzantine: {office: QM, behaviour: equivocate}}
expect:
  - {id: quick, limit: {metric: commit_latency, stat: p95, below: 30 s}, runs: at least 2}
"""

EXPECTED = f"{LIED_TO}  - {{id: parts, violates: agreement, where: {{consensus: trusting}}}}\n"
"""The same comparison in a file that expects the fork."""
