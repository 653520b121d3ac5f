Title: Assignment of the NOVA mark
Offices: EUIPO, UKIPO and IP Australia
Parties:
  Nova Ltd: {country: United Kingdom}
  Orion GmbH:
Steps:
  - file:
      trademark: NOVA
      type: trade mark
      applicant: Nova Ltd
      office: UKIPO
      classes: 9, 42
  - assignment:
      trademark: NOVA
      assignor: Nova Ltd
      assignee: Orion GmbH
  - licence:
      mark: NOVA
      licensor: Orion GmbH
      licensee: Vega SA
      duration: 5 years
      exclusive: true
Expect:
  - owner: {mark: NOVA, is: Orion GmbH}
