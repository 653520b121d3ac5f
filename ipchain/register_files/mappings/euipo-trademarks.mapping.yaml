# Answers of EUIPO's trade mark search. An owner without a name goes by the office's key.
records: trademarks
kind: trade-mark
owner_separator: none
columns:
  number: ./applicationNumber
  words: wordMarkSpecification/verbalElement?
  status: ./status
  filed: ./applicationDate | ./designationDate
  registered: ./registrationDate?
  expires: ./expiryDate?
  owner: ./applicants/name | ./applicants/identifier
  classes: niceClasses?
statuses:
  RECEIVED: filed
  REGISTRATION_PENDING: filed
  ACCEPTANCE_PENDING: filed
  START_OF_OPPOSITION_PERIOD: published
  ACCEPTED: registered
  REMOVED_FROM_REGISTER: expired
