ipchain: 1
title: Does a link stop when a relayer has enough keys to tell a second story?
description: >
  A relayer has the key of a dishonest office, and a stolen key that had just replaced an older one.
  The offices are invented. Simulated, no legal effect.
duration: 60 s

offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: CA}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
  QU: {name: Ustria,   near: BR}
  QV: {name: Valoria,  near: IT}

parties:
  aurora: {name: Aurora Foods (invented), home: EM}

ledgers:
  west: {offices: [QM, QN, QP], consensus: raft}
  east: {offices: [QR, QU, QV], consensus: raft}

links:
  - {id: bridge, between: [west, east], relayers: 2}

steps:
  - {id: new-key, at: 4 s, rotate-key: {at_office: QN}}
  - id: file-mark                  # the next process of Norland must have the new key
    at: 16 s
    register: {right: aurora-mark, kind: trade-mark, at_office: QN, owner: aurora, words: AURORA, nice_classes: [30]}
  - {id: hand-over, at: 24 s, move: {right: aurora-mark, at_office: QN, to_office: QR}}

faults:
  - {id: crash, at: 9 s,  for: 3 s,  crash: QN}
  - {id: theft, at: 20 s, for: 30 s, key: {office: QN, event: stolen}}
  - {id: lie,   at: 22 s, for: 15 s, relay: {link: bridge, what: lying, signers: [QM], relayers: 1}}
