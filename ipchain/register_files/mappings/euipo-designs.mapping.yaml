# Answers of EUIPO's design search. An owner without a name goes by the office's key.
records: designs
kind: design
owner_separator: none
columns:
  number: ./designNumber
  status: ./status
  filed: ./applicationDate
  registered: ./registrationDate?
  expires: ./expiryDate?
  owner: ./applicants/name | ./applicants/identifier
statuses:
  RECEIVED: filed
  REGISTRATION_PENDING: filed
  INVALIDITY_PROCEDURE_PENDING: challenged
