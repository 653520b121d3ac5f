"""Each rejection has the right reason, checks run in the documented order, and expensive ones run last."""

from itertools import combinations

import pytest

from ipchain.foundation.names import OfficeId
from ipchain.node.wire import prescan
from ipchain.node.wire.frame import HEADER_BYTES, MIN_FRAME_BYTES, Header
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.limits import BAD_SIGNATURES, MAX_FRAME_BYTES, REMEMBERED_FRAMES
from ipchain.node.wire.rate_limit import Budgets, Rate
from ipchain.node.wire.reasons import Reason, WireError
from tests.support.node.wire_faults import FAULTS, OLDER, ORDER, VOTE, broken
from tests.support.node.wire_harness import INSTANCE, LIAR, ME, PEER, WireHarness
from tests.support.node.wire_samples import FIELD_BYTES, SAMPLES, frame_of


@pytest.fixture
def wire():
    """The peer has been heard before, so its instance is known; the epoch before is still remembered."""
    wire = WireHarness(known=(OLDER,))
    assert isinstance(wire.open(wire.frame(SAMPLES["status"])), Envelope)
    return wire


@pytest.mark.sampled(7)
@pytest.mark.parametrize("reason", ORDER)
def test_a_frame_with_one_fault_is_refused_for_it(wire, reason):
    frame, topic = broken(wire, reason)

    assert wire.open(frame, topic) == WireError(reason, topic)
    assert wire.opener.rejected_counts == {(reason, topic): 1}


# One field cannot be wrong in two ways at once.
PAIRS = [(one, two) for one, two in combinations(ORDER, 2) if not FAULTS[one].keys() & FAULTS[two].keys()]


@pytest.mark.sampled(32)
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(("earlier", "later"), PAIRS)
def test_of_two_faults_the_earlier_one_is_named(wire, earlier, later):
    frame, topic = broken(wire, earlier, later)

    assert wire.reason(frame, topic) is earlier


def test_length_comes_before_everything(wire):
    assert wire.reason(b"") is Reason.LENGTH
    assert wire.reason(bytes(MIN_FRAME_BYTES - 1)) is Reason.LENGTH
    assert wire.reason(bytes(MIN_FRAME_BYTES)) is Reason.MAGIC
    assert wire.reason(bytes(MAX_FRAME_BYTES)) is Reason.MAGIC
    assert wire.reason(bytes(MAX_FRAME_BYTES + 1)) is Reason.LENGTH
    assert wire.reason(bytes(10_000_000)) is Reason.LENGTH


def test_a_topic_of_nobody_names_no_peer(wire):
    assert wire.open(b"", "XX") == WireError(Reason.LENGTH, None)
    assert wire.open(wire.frame(VOTE), "XX") == WireError(Reason.TOPIC, None)
    assert wire.opener.rejected_counts == {(Reason.LENGTH, None): 1, (Reason.TOPIC, None): 1}


# ---- reasons that need a past -------------------------------------------------------------------


def test_a_copy_is_a_duplicate_even_when_nobody_signed_it(wire):
    forged, _ = broken(wire, Reason.SIGNATURE)

    assert wire.reason(forged) is Reason.SIGNATURE
    assert wire.reason(forged) is Reason.DUPLICATE


def test_a_number_behind_the_window_is_old(wire):
    assert wire.reason(wire.frame(VOTE, sequence=50_000)) is None
    assert wire.reason(wire.frame(VOTE, sequence=50_000 - REMEMBERED_FRAMES)) is Reason.OLD_SEQUENCE
    assert wire.reason(wire.frame(VOTE, sequence=50_001 - REMEMBERED_FRAMES)) is None


def test_budget_comes_after_the_topic_and_before_the_signature():
    wire = WireHarness(budgets=Budgets(consensus=Rate(1, 1)))
    assert wire.reason(wire.frame(VOTE)) is None
    asked = wire.verified

    assert wire.reason(wire.frame(VOTE, recipient=0), PEER) is Reason.RECIPIENT
    assert wire.reason(wire.frame(VOTE, signer=wire.keys[LIAR])) is Reason.BUDGET
    assert wire.verified == asked


def test_a_muted_peer_is_refused_before_its_budget_is_touched(wire):
    for _ in range(BAD_SIGNATURES):
        assert wire.reason(wire.frame(VOTE, signer=wire.keys[LIAR]), after_us=3_000) is Reason.SIGNATURE
    assert wire.reason(wire.frame(VOTE)) is Reason.MUTED


def test_an_offices_own_frame_is_known_as_such(wire):
    assert wire.reason(wire.frame(VOTE, by=ME), ME) is Reason.OWN_FRAME
    assert wire.reason(wire.frame(VOTE, by=ME, signer=wire.keys[LIAR]), ME) is Reason.SIGNATURE


def test_a_later_process_with_this_offices_key_is_an_alarm_and_an_earlier_one_is_not(wire):
    """A higher instance of the same office is reported; a replay of a lower one is harmless."""
    assert wire.reason(wire.frame(VOTE, by=ME, instance=INSTANCE - 1), ME) is Reason.OLD_SESSION
    assert wire.reason(wire.frame(VOTE, by=ME, instance=INSTANCE + 1), ME) is Reason.OWN_KEY_ELSEWHERE


def test_every_reason_has_a_test():
    """Those with a past are the ones above."""
    with_a_past = {
        Reason.LENGTH, Reason.DUPLICATE, Reason.OLD_SEQUENCE, Reason.BUDGET, Reason.MUTED,
        Reason.OWN_FRAME, Reason.OWN_KEY_ELSEWHERE,
    }  # fmt: skip

    assert set(FAULTS) | with_a_past == set(Reason)


# ---- nothing dear too early ---------------------------------------------------------------------


def spy(monkeypatch, wire):
    """Records which expensive steps run."""
    taken = []
    scan = prescan.count_payload_values
    decoders = {kind: Noting(decoder, taken) for kind, decoder in wire.opener._receiver.decoders.items()}
    monkeypatch.setattr(wire.opener._receiver, "decoders", decoders)
    monkeypatch.setattr(prescan, "count_payload_values", lambda payload: taken.append("scan") or scan(payload))
    return taken


class Noting:
    def __init__(self, decoder, taken):
        self._decoder, self._taken = decoder, taken

    def decode(self, payload):
        self._taken.append("decode")
        return self._decoder.decode(payload)


@pytest.mark.sampled(7)
@pytest.mark.parametrize("reason", ORDER)
def test_work_is_done_only_once_everything_before_it_has_passed(wire, monkeypatch, reason):
    taken = spy(monkeypatch, wire)
    asked = wire.verified
    frame, topic = broken(wire, reason)
    wire.open(frame, topic)
    place = list(Reason).index(reason)
    scanned = place > list(Reason).index(Reason.SIGNATURE)
    decoded = place >= list(Reason).index(Reason.SHAPE)

    assert wire.verified - asked == (place >= list(Reason).index(Reason.SIGNATURE))
    assert taken == ["scan"] * scanned + ["decode"] * decoded


# ---- an outsider on an open broker: every byte of the frame counts -------------------------------


def places():
    start = 0
    for field, width in zip(Header._fields, FIELD_BYTES, strict=True):
        yield field, start, start + width
        start += width
    yield "payload", HEADER_BYTES, -64
    yield "signature", -64, None


PLACES = list(places())


@pytest.mark.slow
@pytest.mark.parametrize(("field", "start", "end"), PLACES, ids=[place[0] for place in PLACES])
def test_a_bit_turned_in_any_field_is_refused(field, start, end):
    frame = frame_of("prepare")
    stretch = range(len(frame))[start:end]
    for place in stretch:
        for bit in range(8):
            wire = WireHarness()
            turned = frame[:place] + bytes([frame[place] ^ 1 << bit]) + frame[place + 1 :]
            assert isinstance(wire.open(turned), WireError), (field, place, bit)
            assert wire.reason(frame) is None, "and the right one still comes through"


@pytest.mark.parametrize("cut", [1, 2, 43, 64, 107, 150])
def test_a_frame_cut_short_or_drawn_out_is_refused(cut):
    frame, wire = frame_of("prepare"), WireHarness()

    assert wire.reason(frame[:-cut]) is not None
    assert wire.reason(frame[cut:]) is not None
    assert wire.reason(frame + bytes(cut)) is Reason.PAYLOAD_LENGTH


def test_refusing_changes_nothing_but_counters_and_what_is_remembered_of_the_peer(wire):
    standing = wire.opener._receiver
    before = (standing.consortium, standing.current_view, standing.kinds)
    for reason in ORDER:
        frame, topic = broken(wire, reason)
        wire.open(frame, OfficeId(topic))

    assert (standing.consortium, standing.current_view, standing.kinds) == before
    assert wire.opener._receiver is standing
    assert sum(wire.opener.rejected_counts.values()) == len(ORDER)
