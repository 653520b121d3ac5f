"""Small scenarios for tests that run Python in the browser, where a run takes twice as long."""

from ipchain.scenario.files import find_scenario

SHORT_CABLE_CUT = (
    find_scenario("cable-cut")
    .raw.decode()
    .replace("rate: 20 / min", "rate: 1 / min")
    .replace("duration: 10 min", "duration: 6 min")
)
ONE_PARTY = """\
ipchain: 1
title: One party
offices: [DE, FR, IT]
parties: {ann: {name: Ann, home: DE}}
duration: 2 min
steps:
  - {at: 5 s, register: {right: nova, kind: trade-mark, at_office: DE, owner: ann, words: NOVA}}
ask: {owner: nova}
"""
TWO_LEDGERS = """\
ipchain: 1
title: Two ledgers
offices: [EM, MT, RU, JP]
parties: {ann: {name: Ann, home: EM}}
duration: 1 min
ledgers:
  register: {offices: [EM, MT], consensus: authority}
  platform: {offices: [RU, JP], consensus: raft}
links:
  - {id: bridge, between: [register, platform], proof: members, relayers: 2, expires: 2 min}
steps:
  - {id: filing, at: 10 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, words: NOVA}}
  - {id: abroad, extend: {right: nova, at_office: EM, to: [RU]}}
faults:
  - {id: silent, at: 10 s, for: 30 s, relay: {link: bridge, what: silent, relayers: 1}}
ask: {outcome: abroad}
"""
