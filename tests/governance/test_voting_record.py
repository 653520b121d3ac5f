from dataclasses import FrozenInstanceError, replace
from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import astuple

from ipchain.errors import InvariantViolation
from ipchain.foundation.encoding import decode, encode
from ipchain.foundation.names import MINUTE, SECOND, OfficeId
from ipchain.governance import voting_record as record_module
from ipchain.governance.amendment import amend_constitution
from ipchain.governance.constitution import KINDS, Constitution, LeadOffice, RotatingChair, TwoChamber, Weighted
from ipchain.governance.electorate import Chamber, Rule, assign_one_vote_each, votes
from ipchain.governance.errors import (
    NegativeWeight,
    NoPositiveWeight,
    NotAmendable,
    NotMembers,
    QuotaOutOfRange,
    QuotaUnreachable,
    UnknownKeyword,
)
from ipchain.governance.motions import (
    KIND_OF,
    AdmitNewOffice,
    AdmitOffice,
    AdmitWithVotes,
    AmendRule,
    Ballot,
    ChangeRules,
    ChangeRulesWithQuorum,
    ChangeWeight,
    ExpelOffice,
    Motion,
    ReadmitOffice,
    RevokeEntry,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.reasons import REASONS
from ipchain.governance.voting_record import (
    MAX_VOTING_PERIOD_US,
    MAX_VOTING_WEIGHT,
    GovernanceRuling,
    VotingRecord,
    cast,
    close,
    close_due,
    propose,
)
from ipchain.identity.keys import Ed25519Signer
from ipchain.sentences.reasons import VOTE_REASONS
from tests.support.governance.planting import planted

F = Fraction
SEVEN = tuple(map(OfficeId, ("QM", "QN", "QP", "QR", "QS", "QT", "QX")))
QM, QN, QP, QR, QS, QT, QX = SEVEN
STRANGER = OfficeId("ZZ")
WEIGHTS = votes(dict(zip(SEVEN, (30, 15, 15, 20, 5, 10, 5), strict=True)))
WEIGHTED = Constitution(SEVEN, Weighted(WEIGHTS), Rule(quota=F(75, 100)))
BALLOTS = dict(zip(SEVEN, ("yes", "yes", "yes", "yes", "abstain", "no", "no"), strict=True))
MOTION = Motion("suspend-qx", SuspendOffice(QX), 2 * MINUTE)


def opened(constitution=WEIGHTED, motion=MOTION, at=3 * MINUTE):
    record, ruling = propose(VotingRecord(constitution), QM, motion, at)
    assert ruling.is_accepted, ruling.reason
    return record


def voted(record, ballots, at=3 * MINUTE + SECOND, name=MOTION.name):
    for office, choice in ballots.items():
        record, ruling = cast(record, office, Ballot(name, choice), at)
        assert ruling.is_accepted, ruling.reason
        at += SECOND
    return record


# ---- the sample vote, from proposal to end ------------------------------------------------------


def test_a_motion_is_open_for_as_long_as_it_says_else_as_the_rule_says():
    assert opened().polls[0].closes_at == 5 * MINUTE
    by_rule = opened(motion=Motion("m", Upgrade("2"), 0), constitution=Constitution(SEVEN, default=Rule(period_us=7)))
    assert by_rule.polls[0].closes_at == 3 * MINUTE + 7


def test_the_weighted_vote_is_decided_early_by_the_fourth_yes_and_still_takes_every_ballot():
    poll = voted(opened(), BALLOTS).get_poll(MOTION.name)

    assert (poll.status, poll.decided_at, poll.was_decided_early) == ("adopted", 3 * MINUTE + 4 * SECOND, True)
    assert poll.choices == BALLOTS
    assert poll.participation == 1
    assert poll.tally().chamber_counts[0].yes == 80


def test_the_equal_vote_stays_open_until_it_cannot_be_won_any_more():
    record = opened(Constitution(SEVEN))
    stands = []
    for second, (office, choice) in enumerate(BALLOTS.items()):
        record = voted(record, {office: choice}, 3 * MINUTE + second)
        stands.append(record.polls[0].status)

    assert stands == ["open"] * 6 + ["rejected"]


def test_a_vote_nobody_can_win_any_more_is_rejected_before_all_have_voted():
    poll = voted(opened(Constitution(SEVEN)), {QX: "no", QT: "no", QS: "no"}).polls[0]

    assert (poll.status, len(poll.ballots), poll.participation) == ("rejected", 3, F(3, 7))


def test_a_veto_decides_at_once_and_an_unused_one_keeps_the_vote_open():
    constitution = Constitution(SEVEN, default=Rule(quota=F(1, 2), veto=(QX,)))
    most = voted(opened(constitution), dict.fromkeys(SEVEN[:6], "yes"))

    assert most.polls[0].status == "open"
    assert voted(most, {QX: "abstain"}, 4 * MINUTE).polls[0].status == "adopted"
    assert voted(opened(constitution), {QX: "no"}).polls[0].status == "rejected"


def test_a_vote_that_ends_undecided_lapses_at_the_end_of_its_time():
    record, ended = close_due(voted(opened(), {QM: "yes", QN: "yes"}), 9 * MINUTE)
    (poll,) = record.polls

    assert ended == (poll,)
    assert (poll.status, poll.decided_at, poll.was_decided_early, poll.closed) == ("lapsed", 5 * MINUTE, False, True)
    assert close_due(record, 10 * MINUTE)[1] == ()


def test_an_end_does_not_touch_what_was_decided_before():
    record, (poll,) = close_due(voted(opened(), BALLOTS), 6 * MINUTE)

    assert (poll.status, poll.decided_at, poll.closed) == ("adopted", 3 * MINUTE + 4 * SECOND, True)
    assert record.polls == (poll,)


def test_a_vote_can_be_closed_before_its_time_once_everybody_has_voted():
    record = voted(opened(), BALLOTS)

    assert close(voted(opened(), {QM: "yes"}), MOTION.name, 4 * MINUTE)[1].reason == "still-open"
    assert close(record, MOTION.name, 4 * MINUTE)[1].is_accepted


def test_the_rule_of_the_proposal_governs_the_vote_to_its_end():
    record = opened()
    stricter = replace(WEIGHTED, default=Rule(quota=F(1)))
    poll = voted(replace(record, constitution=stricter), BALLOTS).polls[0]

    assert poll.status == "adopted"


def test_a_motion_is_put_to_the_chair_of_the_moment_it_is_proposed():
    record = opened(Constitution(SEVEN, RotatingChair(SEVEN, MINUTE)))

    assert record.polls[0].electorate.eligible_voters == (QR,)
    assert cast(record, QM, Ballot(MOTION.name, "yes"), 3 * MINUTE + 1)[1].reason == "no-vote"
    # The turn has passed to QS meanwhile, and the motion stays with QR.
    assert voted(record, {QR: "yes"}, 4 * MINUTE + 1).polls[0].status == "adopted"


def test_two_motions_do_not_mix():
    record, ruling = propose(opened(), QN, Motion("other", SuspendOffice(QT)), 3 * MINUTE)
    record = voted(record, {QM: "no"}, name="other")

    assert ruling.is_accepted
    assert [len(poll.ballots) for poll in record.polls] == [0, 1]
    assert record.polls[1].status == "rejected"


# ---- refusals -----------------------------------------------------------------------------------


def refused_to_propose(office=QM, motion=MOTION, record=None):
    before = VotingRecord(WEIGHTED) if record is None else record
    after, ruling = propose(before, office, motion, before.last_act_at)
    assert after == before
    return ruling.reason


KEYS = tuple(Ed25519Signer(QX, "pilot", bytes([number]) * 32).public_key for number in range(4))
DIGEST = "ab" * 32
RULES = ChangeRules("upgrade", 3, 4, "all", more_than=False, veto=(), period_us=MINUTE)


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("reason", "content"),
    [
        ("", AdmitOffice(OfficeId("QY"))),
        ("office-is-member", AdmitOffice(QX)),
        ("code-impossible", AdmitOffice(OfficeId("qy"))),
        ("code-impossible", AdmitOffice(OfficeId("QYZ"))),
        ("code-impossible", AdmitOffice(OfficeId("ÄÖ"))),
        ("", AdmitNewOffice(OfficeId("QY"), KEYS)),
        ("office-is-member", AdmitNewOffice(QX, KEYS)),
        ("code-impossible", AdmitNewOffice(OfficeId("qy"), KEYS)),
        ("keys-impossible", AdmitNewOffice(OfficeId("QY"), (*KEYS[:3], KEYS[0]))),
        ("keys-impossible", AdmitNewOffice(OfficeId("QY"), (*KEYS[:3], KEYS[3][:31]))),
        ("keys-impossible", AdmitNewOffice(OfficeId("QY"), (*KEYS[:3], bytes(32)))),
        ("", SuspendOffice(QX)),
        ("office-unknown", SuspendOffice(STRANGER)),
        ("", ReadmitOffice(QX)),
        ("office-unknown", ReadmitOffice(STRANGER)),
        ("", ChangeWeight(QX, 50)),
        ("amendment-impossible", ChangeWeight(STRANGER, 5)),
        ("amendment-impossible", ChangeWeight(QX, -1)),
        ("amendment-impossible", ChangeWeight(QX, MAX_VOTING_WEIGHT + 1)),
        ("amendment-impossible", ChangeWeight(QX, 1, "people")),
        ("", RULES),
        ("amendment-impossible", ChangeRules("upgrade", 5, 4, "all", more_than=False, veto=(), period_us=1)),
        ("amendment-impossible", ChangeRules("upgrade", 1, 0, "all", more_than=False, veto=(), period_us=1)),
        ("amendment-impossible", ChangeRules("upgrade", 1, 2, "some", more_than=False, veto=(), period_us=1)),
        ("amendment-impossible", ChangeRules("a-party", 1, 2, "all", more_than=False, veto=(), period_us=1)),
        ("amendment-impossible", ChangeRules("", 1, 2, "all", more_than=False, veto=(STRANGER,), period_us=1)),
        ("amendment-impossible", ChangeRules("", 1, 2, "all", more_than=False, veto=(), period_us=0)),
        (
            "amendment-impossible",
            ChangeRules("", 1, 2, "all", more_than=False, veto=(), period_us=MAX_VOTING_PERIOD_US + 1),
        ),
        ("", Upgrade("0.2")),
        ("version-missing", Upgrade("")),
        ("", RevokeEntry(DIGEST)),
        ("entry-impossible", RevokeEntry(DIGEST[:-1])),
        ("entry-impossible", RevokeEntry("xy" * 32)),
    ],
)
def test_a_motion_asks_for_something_that_can_be(reason, content):
    _, ruling = propose(VotingRecord(WEIGHTED), QM, Motion("m", content), 0)

    assert ruling.reason == reason


def test_a_motion_comes_from_a_member_under_a_name_of_its_own():
    assert refused_to_propose(office=STRANGER) == "not-a-member"
    assert refused_to_propose(motion=Motion("", Upgrade("2"))) == "name-missing"
    assert refused_to_propose(motion=Motion("m", Upgrade("2"), -1)) == "period-impossible"
    assert refused_to_propose(motion=Motion("m", Upgrade("2"), MAX_VOTING_PERIOD_US + 1)) == "period-impossible"
    assert refused_to_propose(record=opened()) == "motion-exists"


def reason_of(record, office, choice="yes", at=4 * MINUTE, name=MOTION.name):
    after, ruling = cast(record, office, Ballot(name, choice), at)
    assert after.polls == record.polls
    return ruling.reason


def test_a_second_ballot_is_refused_whatever_it_says():
    record = voted(opened(), {QM: "yes"})

    assert reason_of(record, QM, "yes") == "voted-before"
    assert reason_of(record, QM, "no") == "voted-before"


def test_a_ballot_at_the_end_is_late_and_just_before_it_is_not():
    assert reason_of(opened(), QM, at=5 * MINUTE) == "too-late"
    assert cast(opened(), QM, Ballot(MOTION.name, "yes"), 5 * MINUTE - 1)[1].is_accepted


def test_a_ballot_after_closing_is_late_although_its_time_would_not_be_over():
    lead = Constitution(SEVEN, LeadOffice(QM), Rule(veto=(QN,)))
    record, ruling = close(voted(opened(lead), {QM: "yes", QN: "yes"}), MOTION.name, 4 * MINUTE)

    assert ruling.is_accepted
    assert reason_of(record, QN) == "too-late"


def test_foreign_unentitled_and_unheard_of_ballots_are_refused():
    weights = votes({**dict(WEIGHTS), QX: 0})
    record = opened(replace(WEIGHTED, model=Weighted(weights)))

    assert reason_of(record, STRANGER) == "not-a-member"
    assert reason_of(record, QX) == "no-vote"
    assert reason_of(record, QM, "perhaps") == "choice-unknown"
    assert reason_of(record, QM, name="another") == "unknown-motion"


def test_closing_twice_or_closing_nothing_is_refused():
    record, _ = close_due(opened(), 5 * MINUTE)

    assert close(record, MOTION.name, 5 * MINUTE)[1].reason == "closed-before"
    assert close(record, "another", 5 * MINUTE)[1].reason == "unknown-motion"


def test_every_reason_is_given_by_some_test_here_and_has_a_sentence():
    from pathlib import Path

    # What is no act at all never reaches the record; the council refuses it.
    told = Path(__file__).read_text(encoding="utf-8") + '"unreadable"'
    told += Path(__file__).with_name("test_named_changes.py").read_text(encoding="utf-8")

    assert [code for code in REASONS if f'"{code}"' not in told] == []
    assert all(VOTE_REASONS[code].endswith(".") for code in REASONS)


def test_a_reason_outside_the_table_is_our_own_bug():
    with pytest.raises(InvariantViolation, match="reason-known"):
        GovernanceRuling("bad-mood")


def test_ledger_time_never_runs_backwards():
    with pytest.raises(InvariantViolation, match="time-runs-forward"):
        cast(opened(), QM, Ballot(MOTION.name, "yes"), 1)


def test_a_record_is_never_changed_in_place():
    record = opened()
    voted(record, BALLOTS)

    assert record.polls[0].ballots == ()
    with pytest.raises(FrozenInstanceError):
        record.polls[0].status = "adopted"


# ---- motions as bytes ---------------------------------------------------------------------------


def test_every_kind_of_decision_has_its_motion_and_its_canonical_bytes():
    contents = [AdmitOffice(QX), SuspendOffice(QX), ReadmitOffice(QX), ChangeWeight(QX, 3), RULES, Upgrade("2")]
    contents += [RevokeEntry(DIGEST), ExpelOffice(QX), ChangeRulesWithQuorum(*astuple(RULES), (1, 2))]
    contents += [AdmitWithVotes(QX, (("weights", 8),)), AmendRule("", veto=()), AmendRule("upgrade", quota=(3, 4))]
    contents += [AdmitNewOffice(QX, KEYS)]

    assert {Motion("m", content).kind for content in contents} == set(KINDS)
    assert set(KIND_OF) == set(map(type, contents))
    for content in contents:
        assert decode(encode(content), type(content)) == content
    assert decode(encode(Ballot("m", "yes")), Ballot) == Ballot("m", "yes")


# ---- amendments ---------------------------------------------------------------------------------


def test_a_changed_weight_leaves_all_others():
    changed = amend_constitution(WEIGHTED, ChangeWeight(QX, 50))

    assert dict(changed.model.weights) == {**dict(WEIGHTS), QX: 50}
    assert changed.default == WEIGHTED.default


def test_a_weight_is_changed_in_the_chamber_that_is_named():
    people = Chamber("people", WEIGHTS)
    both = Constitution(SEVEN, TwoChamber(Chamber("offices", assign_one_vote_each(SEVEN)), people))
    changed = amend_constitution(both, ChangeWeight(QX, 50, "people")).model
    other = amend_constitution(both, ChangeWeight(QX, 0, "offices")).model

    assert (changed.first, dict(changed.second.weights)[QX]) == (both.model.first, 50)
    assert (other.second, dict(other.first.weights)[QX]) == (people, 0)


def test_a_changed_rule_holds_for_its_kind_or_by_default():
    special = amend_constitution(WEIGHTED, RULES)
    general = amend_constitution(special, replace_decision(RULES, ""))

    assert special.rule_for("upgrade") == Rule(F(3, 4), "all", period_us=MINUTE)
    assert special.rule_for("admit-office") == WEIGHTED.default
    assert general.rule_for("admit-office") == special.rule_for("upgrade")


def replace_decision(rules, decision):
    return ChangeRules(decision, *(getattr(rules, name) for name in rules.__struct_fields__[1:]))


@pytest.mark.parametrize(
    ("constitution", "content", "error"),
    [
        (WEIGHTED, ChangeWeight(STRANGER, 1), NotMembers),
        (WEIGHTED, ChangeWeight(QX, -1), NegativeWeight),
        (Constitution(SEVEN, Weighted(votes({QX: 1}))), ChangeWeight(QX, 0), NoPositiveWeight),
        (Constitution(SEVEN), ChangeWeight(QX, 2), NotAmendable),
        (WEIGHTED, ChangeRules("", 5, 4, "all", more_than=False, veto=(), period_us=1), QuotaUnreachable),
        (WEIGHTED, ChangeRules("", 0, 4, "all", more_than=False, veto=(), period_us=1), QuotaOutOfRange),
        (WEIGHTED, ChangeRules("", 1, -4, "all", more_than=False, veto=(), period_us=1), QuotaOutOfRange),
        (WEIGHTED, ChangeRules("x", 1, 4, "all", more_than=False, veto=(), period_us=1), UnknownKeyword),
    ],
)
def test_an_amendment_that_cannot_be_is_a_typed_error(constitution, content, error):
    with pytest.raises(error):
        amend_constitution(constitution, content)


def test_motions_that_do_not_concern_the_constitution_leave_it():
    for content in (AdmitOffice(OfficeId("QY")), SuspendOffice(QX), ReadmitOffice(QX), Upgrade("2")):
        assert amend_constitution(WEIGHTED, content) is WEIGHTED


# ---- whatever is handed in ----------------------------------------------------------------------

acts = st.lists(
    st.tuples(
        st.sampled_from(["cast", "cast", "cast", "propose", "close", "due"]),
        st.sampled_from([*SEVEN[:4], STRANGER]),
        st.sampled_from(["yes", "no", "abstain", "perhaps"]),
        st.sampled_from(["a", "b"]),
        st.integers(0, 3),
    ),
    max_size=25,
)


def play(module, constitution, script):
    """Do all acts and look after each: what is decided stays, no ballot is lost or changed, late ones never count."""
    record, at, decided = module.VotingRecord(constitution), 0, {}
    for act, office, choice, name, wait in script:
        at += wait
        if act == "propose":
            record, _ = module.propose(record, office, Motion(name, SuspendOffice(SEVEN[0])), at)
        elif act == "cast":
            record, _ = module.cast(record, office, Ballot(name, choice), at)
        elif act == "close":
            record, _ = module.close(record, name, at)
        else:
            record, _ = module.close_due(record, at)
        for poll in record.polls:
            assert len(poll.choices) == len(poll.ballots)
            assert all(poll.opened_at <= ballot.cast_at < poll.closes_at for ballot in poll.ballots)
            if poll.motion.name in decided:
                assert (poll.status, poll.decided_at) == decided[poll.motion.name]
            if poll.status != "open":
                assert poll.tally().outcome == poll.status
                decided[poll.motion.name] = (poll.status, poll.decided_at)


FOUR = SEVEN[:4]
PLAYED = [
    Constitution(FOUR, default=Rule(quota_of=of, quota=F(1, 2), veto=veto, period_us=6))
    for of in ("all", "cast")
    for veto in ((), FOUR[:1])
]


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(st.sampled_from(PLAYED), acts)
def test_whatever_is_handed_in_what_is_decided_stays_decided(constitution, script):
    play(record_module, constitution, script)


@pytest.mark.parametrize(
    ("right", "wrong", "script"),
    [
        ("poll.closed or at >= poll.closes_at", "poll.closed or at > poll.closes_at",
         [("propose", FOUR[0], "", "a", 0), *[("cast", FOUR[0], "yes", "a", 2)] * 3, ("cast", FOUR[1], "yes", "a", 0)]),
        ("if office in poll.choices:", "if False:",
         [("propose", FOUR[0], "", "a", 0), *[("cast", FOUR[0], "yes", "a", 1)] * 2]),
        ("poll.choices), at)", "poll.choices) or poll.tally().outcome, at)",
         [("propose", FOUR[0], "", "a", 0), *[("cast", office, "yes", "a", 0) for office in FOUR]]),
    ],
)  # fmt: skip
def test_a_planted_fault_in_the_record_is_seen(right, wrong, script):
    play(record_module, PLAYED[0], script)
    with pytest.raises((AssertionError, InvariantViolation)):
        play(planted(record_module, right, wrong), PLAYED[0], script)
