# No statement by WIPO or by any member: the needs, the validators and the habits of voting are assumed.
# Sources: 115 members (WIPO, Madrid Yearly Review 2025, executive summary). 64,200 applications in 2023 (WIPO, news of
# 30 May 2024), and those of the five largest origins (WIPO's figures as tmfesta.com reported them in March 2024).
# Assumed: all other volumes, which fill up the total. The list of members and the two thirds were not checked against
# a source. The quorum of half is that of Article 10(3) of the Protocol, without its written procedure.
title: How could the 115 members of the Madrid system share one ledger?
filings: {
  US: 10987, DE: 6613, CN: 5473, FR: 4267, GB: 3817,
  CH: 3400, JP: 2800, IT: 2600, KR: 2000, AU: 2000, TR: 1900, NL: 1700, ES: 1400,
  AE: 150, AF: 150, AG: 150, AL: 150, AM: 150, AT: 150, AZ: 150, BA: 150, BE: 150, BG: 150, BH: 150, BN: 150,
  BR: 150, BT: 150, BW: 150, BY: 150, BZ: 150, CA: 150, CL: 150, CO: 150, CU: 150, CV: 150, CY: 150, CZ: 150,
  DK: 150, DZ: 150, EE: 150, EG: 150, EM: 150, FI: 150, GE: 150, GH: 150, GM: 150, GR: 150, HR: 150, HU: 150,
  ID: 150, IE: 150, IL: 150, IN: 150, IR: 150, IS: 150, JM: 150, KE: 150, KG: 150, KH: 150, KP: 150, KZ: 150,
  LA: 150, LI: 150, LR: 150, LS: 150, LT: 150, LU: 150, LV: 150, MA: 150, MC: 150, MD: 150, ME: 150, MG: 150,
  MK: 150, MN: 150, MU: 150, MW: 150, MX: 150, MY: 150, MZ: 150, NA: 150, NO: 150, NZ: 150, OA: 150, OM: 150,
  PH: 150, PK: 150, PL: 150, PT: 150, QA: 150, RO: 150, RS: 150, RU: 150, RW: 150, SD: 150, SE: 150, SG: 150,
  SI: 150, SK: 150, SL: 150, SM: 150, ST: 150, SY: 150, SZ: 150, TH: 150, TJ: 150, TM: 150, TN: 150, TT: 150,
  UA: 150, UZ: 150, VN: 150, WS: 150, ZM: 150, ZW: 150}
validators: 13           # the largest; all members file and vote
rule: {quota: 2/3, quota_of: cast, participation_quorum: 1/2}
voters: {turnout: 60 %}
needs:
  down: 2                # any validators, down at the same time
  dishonest: 1           # Byzantine or compromised
  wait: 20 s
  wait_in_trouble: 1 min
  storage: 2 GB          # a year, at the smallest office
  traffic: 30 GB
  lapsed: 10 %
