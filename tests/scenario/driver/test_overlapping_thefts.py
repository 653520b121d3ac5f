"""Two thefts of one key end with one revocation, which contests the entries since the first theft."""

import pytest

import ipchain
from ipchain.foundation.trace import KeyChanged

STORY = """\
ipchain: 1
offices: [EM, GB, JP]
duration: 60 s
parties: [Ann, Bob]
steps:
  - {at: 3 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {at: 10 s, signed_by: thief, assign: {right: nova, at_office: EM, from: Ann, to: Bob}, expect: committed}
  - {at: 50 s, register: {right: luna, kind: trade-mark, at_office: EM, owner: Ann}, expect: committed}
faults:
"""


def list_key_changes(*periods):
    faults = "".join(f"  - {{at: {at} s, until: {end} s, key: {{office: EM, event: stolen}}}}\n" for at, end in periods)
    result = ipchain.run(ipchain.load_text(STORY + faults))
    assert result.ok
    return [event for _, event in result.trace.records if type(event) is KeyChanged and event.office == "EM"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("periods", [[(6, 25), (15, 40)], [(6, 40), (15, 25)]], ids=["staggered", "nested"])
def test_overlapping_thefts_change_the_keys_as_one_theft_does(periods):
    assert list_key_changes(*periods) == list_key_changes((6, 25))
