"""A dealing ends with the right's part at an office, even if a division of the right lives elsewhere."""

import ipchain
from ipchain.foundation.trace.events import EffectShown

SCENARIO = """
ipchain: 1
title: Does a licence end with the mark in Japan?
offices: [EM, JP, KR]
parties: {ann: {name: Ann (invented), home: EM}, ben: {name: Ben (invented), home: EM}}
duration: 20 s
steps:
  - {at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9, 25]}}
  - extend: {right: mark, at_office: EM, to: [JP]}
  - {id: licence, license: {right: mark, at_office: JP, from: ann, to: ben, territory: [JP]}}
  - {at: 10 s, surrender: {right: mark, at_office: JP, consent: [ben]}}
  - {at: 14 s, assign: {right: mark, at_office: EM, from: ann, to: ben, part_of: [25]}}
"""


def test_the_trace_shows_the_licence_as_ended(tmp_path):
    file = tmp_path / "division.ipchain.yaml"
    file.write_text(SCENARIO)
    effects = [event for _, event in ipchain.run(file).trace if type(event) is EffectShown]

    assert [event.has_effect for event in effects if (event.office, event.act) == ("JP", "licence")] == ["no"]
