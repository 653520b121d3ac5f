# To change this scenario: ipchain scenarios copy priority-document
ipchain: 1
title: Can an office retrieve and verify a priority document that was deposited abroad?
description: >
  The office of first filing keeps the document, and only its hash is on the ledger.
  The office of second filing retrieves it with the applicant's access code, but must wait while the first is down.
  It can detect a substituted document by itself.
  Everything here is simulated and has no legal effect.
tags: [patent, deposit, priority]
calendar: 2026-03-02
duration: 2 min

offices:
  QM: {name: Meridia, near: DE}
  JP: {}
  US: {}
parties:
  lumen: {name: Lumen Lamps (invented), home: QM}
consensus: raft

steps:
  - label: Lumen files a patent application in Meridia
    register: {right: lamp, kind: patent, at_office: QM, owner: lumen}
  - id: first-filing
    label: Meridia keeps the application as a priority document, with an access code
    deposit: {right: lamp, at_office: QM, by: lumen, kind: priority-document, code: 7A3F,
      text: "Claim 1: a lamp with a mirror that follows the sun."}
  - id: wrong-code
    label: The document is requested through USPTO, with a wrong access code
    disclose: {contents_of: first-filing, at_office: QM, to: [US], code: 7A3E}
  - id: right-code
    at: 30 s
    label: Lumen gives the Japanese office the code, while Meridia is down
    disclose: {contents_of: first-filing, at_office: QM, to: [JP], code: 7A3F}
  - id: replaced
    label: USPTO has the right code, but receives a document that was substituted after its deposit
    disclose: {contents_of: first-filing, at_office: QM, to: [US], code: 7A3F, altered: yes}

faults:
  - {id: meridia-is-down, at: 20 s, crash: QM, for: 40 s, label: Meridia is down for 40 seconds}

expect:
  - id: the-document-arrives-unchanged
    outcome: {step: right-code, is: valid}
    workstream: use-cases
    why: The office of second filing need not trust the first one
  - outcome: {step: wrong-code, is: refused, because: wrong-code}
    workstream: use-cases
  - outcome: {step: replaced, is: invalid}
    workstream: use-cases
    why: The hash shows that the document was altered
  - confidential: {of: first-filing, read_by: [QM, JP]}
    workstream: use-cases
  - outcome: {step: first-filing, is: committed}
    workstream: use-cases

ask:
  outcome: right-code
  but_for: [central=QM]
