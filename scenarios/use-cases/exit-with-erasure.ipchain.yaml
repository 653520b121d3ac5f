# To change this scenario: ipchain scenarios copy exit-with-erasure
ipchain: 1
title: Which offices can still read an inventor's personal data after its erasure?
description: >
  Meridia has a deposit erased, and then leaves. An office that is down meanwhile erases its copy
  after its restart. The hash, the date and the depositor's name stay on the ledger, and the
  depositor keeps its own copy. The three remaining offices tolerate no dishonest one. A database
  that deletes whole rows is not simulated. Everything here is simulated and has no legal effect.
tags: [deposit, erasure, membership]
calendar: 2026-03-02
duration: 3 min

offices:
  QM: {name: Meridia, near: CH}
  DE: {}
  GB: {}
  JP: {}
parties:
  lumen: {name: Lumen Lamps (invented), home: QM}
consensus: pbft

steps:
  - id: inventors
    label: Lumen deposits the name and address of an inventor, for Meridia and Germany
    deposit: {at_office: QM, by: lumen, to: [DE], text: "Inventor: Ada Writer, 1 Example Road."}
  - id: erasure
    label: Meridia has the inventor's data erased
    at: 20 s
    erase: {contents_of: inventors, at_office: QM}
  - id: exit
    at: 50 s
    label: Meridia asks to leave
    propose: {at_office: QM, decision: expel-office, office: QM}
  - label: The others agree
    vote: {proposal: exit, ballots: {DE: yes, GB: yes, JP: yes}}
  - id: asked-again
    label: UKIPO asks the German office for the text
    disclose: {contents_of: inventors, at_office: DE, to: [GB]}
  - id: own-copy
    label: Lumen presents its own copy, which still matches the hash
    prove: {contents_of: inventors, at_office: GB}

faults:
  - {at: 15 s, crash: DE, for: 20 s, label: The German office is down during the erasure}

expect:
  - id: nobody-has-the-text
    confidential: {of: inventors, read_by: []}
    workstream: regulation
    why: An office that was down erases its copy when it catches up
  - outcome: {step: asked-again, is: refused, because: erased}
    workstream: use-cases
  - decision: {proposal: exit, is: adopted}
    workstream: governance
  - outcome: {step: erasure, is: committed}
    workstream: use-cases
  - outcome: {step: own-copy, is: valid}
    workstream: use-cases
    why: Erasure does not reach the depositor's own copy

ask:
  confidential: inventors
  but_for: [erasure, central=QM]
