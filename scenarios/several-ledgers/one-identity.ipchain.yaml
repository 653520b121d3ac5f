# To change this scenario: ipchain scenarios copy one-identity
ipchain: 1
title: How long does it take until a key that a shared registry has revoked is invalid on every ledger?
description: >
  Two consortia share an identity registry, which four offices run together. A thief has the
  key of Examplia, a member of both. The registry revokes it while the relayers to the east
  are down, so the key stays valid there for a while. Before that, four offices spell one
  company's name in four ways. With one central database, the key is revoked everywhere at
  once, and none of the thief's entries is accepted. Invented; simulated, no legal effect.
tags: [several-ledgers]
duration: 5 min

offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
  QU: {name: Ustria,   near: PL}
  QV: {name: Valoria,  near: IT}
  QX: {name: Examplia, near: SG}
  QW: {name: Westria,  near: CA}

parties:
  mueller:  {name: Mueller Foods (invented),            home: DE}
  namesake: {name: Mueller Foods of Bremen (invented),  home: DE}
  fence:    {name: Fence Holdings (invented),           home: SG}

ledgers:
  west:     {offices: [QM, QU, QV, QX], consensus: raft}
  registry: {offices: [QM, QN, QP, QX], consensus: pbft, role: registry}
  east:     {offices: [QN, QP, QR, QW, QX], consensus: raft}

links:
  - {id: to-west, between: [registry, west]}
  - {id: to-east, between: [registry, east]}

steps:
  # ---- one company at four offices; the registry sees only name, country and address
  - id: in-meridia
    label: Meridia enrols Müller Foods GmbH
    at: 5 s
    enrol: {party: mueller, at_office: QM, name: Müller Foods GmbH, country: DE, address: "Hafenweg 12, 20457 Hamburg"}
  - id: in-norland
    label: Norland enrols it in Cyrillic letters, and the registry matches it
    at: 20 s
    enrol: {party: mueller, at_office: QN, name: Муллер Фудс ГмбХ, country: DE, address: "Хафенвег 12, 20457 Хамбург"}
  - id: in-examplia
    label: Examplia enrols it in another order and without its legal form, and the registry matches it
    at: 35 s
    enrol: {party: mueller, at_office: QX, name: "FOODS, MUELLER", country: DE, address: "12 Hafenweg, Hamburg 20457"}
  - id: namesake
    label: Pacifica enrols another company of that name without an address, and the registry matches it wrongly
    at: 50 s
    enrol: {party: namesake, at_office: QP, name: Mueller Foods GmbH, country: DE}
  - id: ask-split
    label: Pacifica asks to split the other company off
    at: 65 s
    split: {enrolments: [namesake], at_office: QP}
  - id: confirm-split
    label: Meridia asks the same, since no office corrects the registry alone
    split: {enrolments: [namesake], at_office: QM}
  - id: in-pacifica
    label: Pacifica enrols Müller Foods as MF GmbH, which the registry misses
    at: 80 s
    enrol: {party: mueller, at_office: QP, name: MF GmbH, country: DE, address: "Hafenweg 12, 20457 Hamburg"}
  - id: ask-merge
    label: Pacifica asks to merge the two
    at: 95 s
    merge: {enrolments: [in-meridia, in-pacifica], at_office: QP}
  - id: confirm-merge
    label: Norland asks the same
    merge: {enrolments: [in-meridia, in-pacifica], at_office: QN}

  # ---- the key of Examplia is revoked at 2:30
  - id: thief-in-the-west
    label: The thief files a mark in the west, which has received the revocation
    at: 160 s
    ledger: west
    signed_by: thief
    register: {right: west-mark, kind: trade-mark, at_office: QX, owner: fence, words: FENCE, nice_classes: [30]}
  - id: thief-in-the-east
    label: The thief files a mark in the east, which has not received it
    at: 160 s
    ledger: east
    signed_by: thief
    register: {right: east-mark, kind: trade-mark, at_office: QX, owner: fence, words: FENCE, nice_classes: [30]}
  - id: thief-again
    label: The thief tries again in the east
    at: 200 s
    ledger: east
    signed_by: thief
    register: {right: late-mark, kind: trade-mark, at_office: QX, owner: fence, words: HEDGE, nice_classes: [30]}
  - id: new-key-works
    label: Examplia files a mark in the east with its new key
    at: 230 s
    ledger: east
    register: {right: foods-mark, kind: trade-mark, at_office: QX, owner: mueller, words: MUELLER, nice_classes: [30]}

faults:
  - id: theft
    label: A thief has the key of Examplia, until the registry revokes it
    at: 2 min
    for: 30 s
    key: {office: QX, event: stolen}
  - id: silent
    label: The relayers to the east stop relaying
    at: 140 s
    for: 40 s
    relay: {link: to-east, what: silent}

expect:
  - limit: {metric: revocation_time, below: 1 min}
    workstream: technical-standards
    why: The relayers to the east are back 30 s after the revocation
  - outcome: {step: thief-in-the-west, is: refused, because: key-revoked}
    workstream: technical-standards
  - outcome: {step: thief-in-the-east, is: committed}
    workstream: regulation
    why: A ledger can refuse a key only once it has received the revocation
  - outcome: {step: thief-again, is: refused, because: key-revoked}
    workstream: technical-standards
  - outcome: {step: new-key-works, is: committed}
    workstream: use-cases
  - limit: {metric: holder_precision, exactly: 100 %}
    workstream: use-cases
  - limit: {metric: holder_recall, exactly: 100 %}
    workstream: use-cases

ask:
  metric: revocation_time
  but_for: [silent]
