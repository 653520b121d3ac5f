"""What one peer may send and cost: rates, bursts, the share of a core, and muting."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.errors import InvariantViolation
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.wire.checks import SignatureFailures
from ipchain.node.wire.frame import MAX_PAYLOAD_BYTES
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.kinds import KINDS
from ipchain.node.wire.limits import BAD_SIGNATURES, KIB, MAX_FRAME_BYTES, MAX_ITEMS, MIB, MUTE_US
from ipchain.node.wire.rate_limit import DEFAULT_BUDGETS, Budgets, PeerBuckets, Rate, TokenBucket, estimate_checking_us
from ipchain.node.wire.reasons import Reason
from ipchain.office.messages import Relay
from ipchain.office.send_queue import Traffic
from tests.support.node.wire_harness import LIAR, OFFICES, PEER, SECOND, THIRD, WireHarness
from tests.support.node.wire_samples import SAMPLES, signature

GENEROUS = Rate(10**9, 10**9)


def get_muted_until(wire, peer):
    return wire.opener._peers[peer].signature_failures.muted_until


def test_the_standard_budgets_are_those_of_the_requirements():
    assert Budgets() == DEFAULT_BUDGETS
    assert Rate(500, 1_000) == DEFAULT_BUDGETS.consensus
    assert DEFAULT_BUDGETS.sync.per_second == 2 * MIB
    assert Rate(100, 500) == DEFAULT_BUDGETS.client
    assert DEFAULT_BUDGETS.checking.per_second == 400_000, "two fifths of a second's microseconds"


# ---- buckets ------------------------------------------------------------------------------------


def pays(bucket, tokens, now):
    if not bucket.has_tokens(tokens, now):
        return False
    bucket.take(tokens)
    return True


def test_a_bucket_gives_its_burst_at_once_and_then_its_rate():
    bucket = TokenBucket(Rate(500, 1_000))

    assert sum(pays(bucket, 1, 0) for _ in range(2_000)) == 1_000
    assert not bucket.has_tokens(1, 1_999)
    assert bucket.has_tokens(1, 2_000), "500 a second is one every 2,000 us"
    assert sum(pays(bucket, 1, SECOND) for _ in range(2_000)) == 500


def test_a_bucket_saves_no_more_than_its_burst_and_loses_nothing_to_rounding():
    bucket = TokenBucket(Rate(3, 5))
    assert sum(pays(bucket, 1, 0) for _ in range(9)) == 5
    taken = sum(pays(bucket, 1, now) for now in range(1, 10 * SECOND + 1, 997))

    assert taken == 29, "3 a second for 10 s, the last third of a second is not a token yet"
    assert sum(pays(bucket, 1, 1_000 * SECOND) for _ in range(9)) == 5


def test_a_clock_that_goes_back_adds_nothing():
    bucket = TokenBucket(Rate(10, 1))
    assert pays(bucket, 1, 5 * SECOND)

    assert not bucket.has_tokens(1, 0)
    assert not bucket.has_tokens(1, 5 * SECOND + 99_999)
    assert bucket.has_tokens(1, 5 * SECOND + 100_000)


@pytest.mark.slow
@settings(max_examples=100, deadline=None)
@given(
    st.integers(1, 10_000),
    st.integers(1, 10_000),
    st.lists(st.tuples(st.integers(0, 3 * SECOND), st.integers(1, 50)), max_size=40),
)
def test_never_more_than_burst_and_rate_together(per_second, burst, asked):
    bucket, now, taken = TokenBucket(Rate(per_second, burst)), 0, 0
    for step, tokens in asked:
        now += step
        taken += tokens * pays(bucket, tokens, now)
    assert taken <= burst + now * per_second // SECOND


def test_a_budget_that_no_frame_fits_is_our_own_mistake():
    with pytest.raises(InvariantViolation):
        Budgets(sync=Rate(1, MAX_FRAME_BYTES - 1))
    with pytest.raises(InvariantViolation):
        Budgets(checking=Rate(1, estimate_checking_us(MAX_FRAME_BYTES) - 1))
    with pytest.raises(InvariantViolation):
        Rate(0, 1)


# ---- one peer -----------------------------------------------------------------------------------


@pytest.mark.parametrize(("traffic", "burst"), [(Traffic.CONSENSUS, 1_000), (Traffic.CLIENT, 500)])
def test_frames_are_counted_in_their_class(traffic, burst):
    buckets = PeerBuckets(DEFAULT_BUDGETS)
    others = [other for other in Traffic if other is not traffic]

    assert [buckets.try_charge(traffic, 200, 0) for _ in range(burst + 1)].count(True) == burst
    assert all(buckets.try_charge(other, 200, 0) for other in others), "and in no other"


@pytest.mark.parametrize(("bytes_over", "paid"), [(-1, True), (0, True), (1, False)])
def test_sync_is_counted_in_bytes(bytes_over, paid):
    buckets = PeerBuckets(Budgets(sync=Rate(2 * MIB, 8 * MIB), checking=GENEROUS))
    full = 8 * MIB // (128 * KIB) - 1
    assert all(buckets.try_charge(Traffic.SYNC, 128 * KIB, 0) for _ in range(full))

    assert buckets.try_charge(Traffic.SYNC, 128 * KIB + bytes_over, 0) is paid


@pytest.mark.slow
def test_what_is_refused_costs_nothing():
    buckets = PeerBuckets(Budgets(client=Rate(1, 1)))
    assert buckets.try_charge(Traffic.CLIENT, 200, 0)
    refused = [buckets.try_charge(Traffic.CLIENT, MAX_FRAME_BYTES, 0) for _ in range(100_000)]

    assert not any(refused)
    assert buckets.try_charge(Traffic.CONSENSUS, 200, 0), "checking was not charged for them"


@pytest.mark.slow
def test_checking_takes_at_most_its_share_whatever_the_mixture():
    """More votes and small requests for state than two fifths of a core can check: what is over is refused."""
    buckets = PeerBuckets(Budgets(consensus=GENEROUS, client=GENEROUS, sync=GENEROUS))
    spent = 0
    for now in range(0, 10 * SECOND, 100):
        for traffic in Traffic:
            if buckets.try_charge(traffic, 200, now):
                spent += estimate_checking_us(200)
    assert 3_900_000 < spent <= 400_000 + 4_000_000


@pytest.mark.slow
def test_many_small_values_are_paid_for_after_the_scan():
    """A frame full of tiny values is cheap to receive and dear to scan; the next ones wait until it is earned."""
    wire = WireHarness(budgets=Budgets(consensus=GENEROUS))
    dense = b"\xdc\x1f\xff" + bytes(MAX_ITEMS - 1)
    kind = next(kind for kind in KINDS if kind.name == "prepare")
    reasons = [wire.reason(wire.frame(payload=dense, kind=kind)) for _ in range(100)]
    scanned = reasons.count(Reason.SHAPE)

    assert set(reasons) == {Reason.SHAPE, Reason.BUDGET}
    assert scanned == -(-400_000 // (estimate_checking_us(MAX_ITEMS + 2 + 107) + MAX_ITEMS))


@pytest.mark.slow
def test_one_peers_flood_leaves_the_others_alone():
    """Ten times its budget from one office for 2 s; every frame of the others comes through."""
    wire = WireHarness()
    vote = SAMPLES["prepare"]
    flood, honest, lost = 0, 0, 0
    template = wire.frame(vote)
    assert isinstance(wire.open(template), Envelope)
    # Only the number is altered, so the signatures are wrong: a flood costs its sender nothing.
    for tick in range(2 * 50):
        wire.now = tick * 20_000
        for _ in range(100):
            flood += 1
            forged = template[:31] + (flood + 9).to_bytes(8) + template[39:]
            wire.open(forged, PEER)
        for office in (THIRD, LIAR):
            answer = wire.open(wire.frame(vote, by=office), office)
            honest += 1
            lost += not isinstance(answer, Envelope)

    assert (honest, lost) == (200, 0)
    checked = wire.opener.rejected_counts[Reason.SIGNATURE, PEER]
    muted = wire.opener.rejected_counts[Reason.MUTED, PEER]
    assert checked == BAD_SIGNATURES, "muted after so many within ten seconds, for all the rest"
    assert checked + muted == flood


@pytest.mark.slow
def test_a_flood_of_rightly_signed_frames_is_held_to_rate_and_burst():
    wire = WireHarness()
    vote = SAMPLES["prepare"]
    frames = [wire.frame(vote) for _ in range(2_500)]
    through = sum(isinstance(wire.open(frame, after_us=200), Envelope) for frame in frames)

    assert through <= 1_000 + 500 * 2_500 * 200 // SECOND
    assert through + wire.opener.rejected_counts[Reason.BUDGET, PEER] == 2_500


def test_the_largest_honest_page_of_decisions_fits_the_burst_of_sync():
    assert DEFAULT_BUDGETS.sync.burst >= 32 * MAX_FRAME_BYTES
    assert DEFAULT_BUDGETS.checking.burst >= 32 * estimate_checking_us(MAX_FRAME_BYTES)


# ---- muting -------------------------------------------------------------------------------------


@pytest.mark.parametrize(("bad", "mutes"), [(BAD_SIGNATURES - 1, False), (BAD_SIGNATURES, True)])
def test_the_hundredth_wrong_signature_mutes(bad, mutes):
    failures = SignatureFailures()
    for moment in range(bad):
        failures.record_failure(moment)

    assert failures.is_muted(bad) is mutes


@pytest.mark.parametrize(("last_at", "mutes"), [(9_999_999, True), (10_000_000, False), (10_000_001, False)])
def test_a_hundred_count_only_within_ten_seconds(last_at, mutes):
    failures = SignatureFailures()
    for moment in [*range(BAD_SIGNATURES - 1), last_at]:
        failures.record_failure(moment)

    assert failures.is_muted(last_at) is mutes


def test_a_slow_trickle_never_mutes():
    failures = SignatureFailures()
    for moment in range(0, 100 * 10 * SECOND, 101_011):
        failures.record_failure(moment)
        assert not failures.is_muted(moment)


def test_muting_ends_after_a_minute_and_counting_begins_anew():
    failures = SignatureFailures()
    for _ in range(BAD_SIGNATURES):
        failures.record_failure(5)

    assert failures.is_muted(5 + MUTE_US - 1)
    assert not failures.is_muted(5 + MUTE_US)
    failures.record_failure(5 + MUTE_US)
    assert not failures.is_muted(5 + MUTE_US)


def test_wrong_signatures_under_another_offices_topic_mute_nobody():
    """The liar may write under its own topic only, whatever its frames say: neither it nor the victim is muted."""
    wire = WireHarness()
    for _ in range(3 * BAD_SIGNATURES):
        forged = wire.frame(SAMPLES["prepare"], by=PEER, signer=wire.keys[LIAR])
        assert wire.reason(forged, LIAR) is Reason.TOPIC

    assert [get_muted_until(wire, office) for office in OFFICES] == [None] * 4
    assert wire.verified == 0


def test_a_muted_peer_is_heard_again_after_a_minute():
    wire = WireHarness()
    for _ in range(BAD_SIGNATURES):
        wire.open(wire.frame(SAMPLES["prepare"], signer=wire.keys[LIAR]))
    assert get_muted_until(wire, PEER) == MUTE_US
    asked = wire.verified

    assert wire.reason(wire.frame(SAMPLES["prepare"]), after_us=MUTE_US - 1) is Reason.MUTED
    assert wire.verified == asked, "and costs no signature meanwhile"
    assert wire.reason(wire.frame(SAMPLES["prepare"]), after_us=1) is None


# ---- the rate of clients ------------------------------------------------------------------------


@pytest.mark.slow
def test_a_client_that_hands_in_too_much_is_refused_and_consensus_goes_on():
    wire = WireHarness()
    relay = Relay((SignedTransaction(b"x" * 300, signature("x")),))
    through = sum(isinstance(wire.open(wire.frame(relay)), Envelope) for _ in range(700))

    assert through == DEFAULT_BUDGETS.client.burst
    assert wire.reason(wire.frame(SAMPLES["prepare"])) is None


def test_every_kind_has_a_class_and_the_heavy_ones_are_sync():
    of_class = {traffic: {kind.name for kind in KINDS if kind.traffic is traffic} for traffic in Traffic}

    may_wait = {"relay", "relay-probe", "relay-wanted"}
    may_wait |= {"record-wanted", "endorsement-wanted", "endorsement-given", "notes", "evidence"}
    assert of_class[Traffic.CLIENT] == may_wait, "what may wait behind everything else"
    assert {"catch-up", "decided", "batch-request", "batch-response", "record-given"} <= of_class[Traffic.SYNC]
    assert {"prepare", "commit", "append-entries", "request-vote", "view-change"} <= of_class[Traffic.CONSENSUS]
    assert MAX_PAYLOAD_BYTES < MAX_FRAME_BYTES
