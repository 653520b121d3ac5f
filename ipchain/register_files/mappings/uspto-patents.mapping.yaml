# Patent file wrappers of the USPTO's Open Data Portal.
# They name no present owner: the applicants count, or else the inventors. Assignees are listed under "Check".
records: patentFileWrapperDataBag | patentdata
kind: patent
owner_separator: none
columns:
  number: ./applicationNumberText
  registration_number: applicationMetaData/patentNumber?
  kind: applicationMetaData/applicationTypeLabelName?
  words: applicationMetaData/inventionTitle?
  status: applicationMetaData/applicationStatusDescriptionText
  filed: applicationMetaData/filingDate
  published: applicationMetaData/earliestPublicationDate?
  registered: applicationMetaData/grantDate?
  extension: patentTermAdjustmentData/adjustmentTotalQuantity?
  parent_filed:    # not PRO: a provisional application starts no term
    - parentContinuityBag[claimParentageTypeCode=CON]/parentApplicationFilingDate?
    - parentContinuityBag[claimParentageTypeCode=CIP]/parentApplicationFilingDate?
    - parentContinuityBag[claimParentageTypeCode=DIV]/parentApplicationFilingDate?
    - parentContinuityBag[claimParentageTypeCode=NST]/parentApplicationFilingDate?
    - parentContinuityBag[claimParentageTypeCode=REI]/parentApplicationFilingDate?
  owner: applicantBag/applicantNameText | inventorBag/inventorNameText
ignore: [applicationMetaData/class, firstName]
kinds: {Provisional: patent, Re-Issue: patent}
statuses:
  Application Undergoing Preexam Processing: filed
  Application Dispatched from Preexam, Not Yet Docketed: filed
  Docketed New Case - Ready for Examination: examination
  Non Final Action Counted, Not Yet Mailed: examination
  Non Final Action Mailed: examination
  Response to Non-Final Office Action Entered and Forwarded to Examiner: examination
  Final Rejection Counted, Not Yet Mailed: examination
  Final Rejection Mailed: examination
  Response after Final Action Forwarded to Examiner: examination
  Advisory Action Mailed: examination
  Notice of Appeal Filed: examination
  Allowed -- Notice of Allowance Not Yet Mailed: examination
  Notice of Allowance Mailed -- Application Received in Office of Publications: examination
  Publications -- Issue Fee Payment Received: examination
  Publications -- Issue Fee Payment Verified: examination
  Expressly Abandoned -- During Examination: discontinued
  Provisional Application Expired: discontinued
  Patent Expired Due to NonPayment of Maintenance Fees Under 37 CFR 1.362: ceased
