"""Motions, ballots and closings as the bytes of ledger entries."""

import pytest

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import encode
from ipchain.governance.motions import (
    VERBS,
    AdmitOffice,
    Ballot,
    ChangeRules,
    ChangeWeight,
    CloseVote,
    Motion,
    ReadmitOffice,
    RevokeEntry,
    SuspendOffice,
    Upgrade,
    decode_governance_act,
    encode_governance_act,
    get_motion_name,
)
from ipchain.rights.actions import VERBS as RIGHTS_VERBS

CONTENTS = [
    AdmitOffice("QY"),
    SuspendOffice("QX"),
    ReadmitOffice("QX"),
    ChangeWeight("QX", 3, "people"),
    ChangeRules("upgrade", 3, 4, "cast", more_than=True, veto=("QM",), period_us=7),
    Upgrade("2"),
    RevokeEntry("ab" * 32),
]
ACTS = [*(Motion("m", content, 5) for content in CONTENTS), Ballot("m", "yes"), CloseVote("m")]


@pytest.mark.parametrize("act", ACTS)
def test_every_act_has_one_verb_and_comes_back_from_its_bytes(act):
    verb, payload = encode_governance_act(act)

    assert decode_governance_act(verb, payload) == act
    assert get_motion_name(act) == "m"


def test_no_verb_of_governance_is_one_of_rights():
    """The verb tells whom an entry concerns."""
    assert not set(VERBS) & set(RIGHTS_VERBS)


@pytest.mark.parametrize(
    ("verb", "payload"),
    [
        ("assign", encode(Ballot("m", "yes"))),
        ("vote", encode(CloseVote("m"))),
        ("vote", b""),
        ("vote", encode(Ballot("m", "yes"))[:-1]),
        ("propose", encode((107, "m", (106, "x"), 1.5))),
        ("close", encode((109, "m", "more"))),
    ],
)
def test_other_bytes_are_no_act(verb, payload):
    with pytest.raises(EncodingError):
        decode_governance_act(verb, payload)


def test_two_kinds_of_motion_with_equal_fields_have_unequal_bytes():
    assert len({encode(Motion("m", content)) for content in CONTENTS}) == len(CONTENTS)
    assert encode(Motion("m", SuspendOffice("QX"))) != encode(Motion("m", ReadmitOffice("QX")))
