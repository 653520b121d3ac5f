"""A link that stands still names its cause, and motions change its signers."""

import re

import pytest

import ipchain
from ipchain.api.export import table
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, MembersBelieved, PacketTaken
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine, load, parse
from ipchain.simulator.runner import run
from tests.support.interop.title_moves import (
    INVENTED,
    MOVED,
    MOVES,
    broken,
    faults,
    keepers,
    ledgers,
    link,
    lying,
    motion,
    refusals,
    remarks,
)
from tests.support.interop.two_ledgers import (
    EXTENDED,
    FILED,
    INPUTS,
    outcomes,
    played,
    scenario_of,
    seen,
    steps,
    text_of,
)
from tests.support.wording.sentences import mentions, pattern, wording

STALLED = pattern("answer.still-waits")
CLOCK_AHEAD = pattern("answer.still-clock", ledger="east")


def join_patterns(first, separator, second):
    return re.compile(first.pattern + separator + second.pattern)


LATER = MOVED.replace("id: out", "id: out, at: 20 s")
EXPELLED = motion("expel", "at: 5 s", "decision: expel-office, office: EE", "EM", "MT", "EE")


def found(name, *overrides):
    return load(INPUTS / f"{name}.ipchain.yaml", overrides=overrides)


def warnings(*pieces):
    return [(one.code, one.message) for one in parse(text_of(*pieces), "warned")[1]]


def change(name, when, what, *voters):
    return motion(name, when, f"decision: upgrade, link: bridge, {what}", *voters)


@pytest.mark.slow
def test_expelled_notaries_are_not_believed():
    result = run(found("expelled-notaries-believed"))

    assert [one.members for _, _, one in seen(result, MembersBelieved)] == [("EM", "QX"), ("EM",)]
    assert (broken(result), keepers(result)) == ({}, ["b"])
    assert pattern("answer.false-lists-refused").search(remarks(result))


@pytest.mark.slow
def test_a_link_that_fell_asleep_again_waits_for_a_motion():
    said = remarks(run(found("note-says-reopened-link-is-asleep")))

    timeout = pattern("answer.closed-asleep-again", link="ab", ledger="a")
    assert join_patterns(timeout, ": ", pattern("answer.still-other-end", sender="b")).search(said)
    assert pattern("answer.closed-reopened", clause=wording("answer.still-relayers")).search(said)
    assert pattern("answer.sentence", clause=pattern("answer.closed-still")).fullmatch(said)


@pytest.mark.slow
def test_a_release_is_refused_while_its_packet_can_arrive():
    scenario, problems = examine(INPUTS / "release-before-expiry.ipchain.yaml")
    result = run(scenario)

    assert [one.code for one in problems] == ["W620"]
    assert (result.ok, keepers(result), outcomes(result)["s1"]) == (True, ["b"], ("refused", "title-in-transit"))
    assert "not-expired" in {one.reason for _, one in result.parts["a"].trace.only(EntryExecuted)}
    assert pattern("answer.still-not-released").search(remarks(result))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pieces", "cause"),
    [
        (
            (link(more=", signatures: 3"), faults("{at: 1 s, crash: EE}")),
            join_patterns(STALLED, ".*", pattern("answer.still-signers-down", offices=re.compile("Estonian.*"))),
        ),
        (
            (link("notaries"), faults("{at: 1 s, for: 20 s, pause: MT}")),
            join_patterns(pattern("answer.still-waited"), ".*", pattern("answer.still-signers-down")),
        ),
        (
            (link(), faults("{at: 1 s, relay: {link: bridge, what: silent}}")),
            join_patterns(STALLED, ".*", pattern("answer.still-relayers")),
        ),
        ((link(), faults("{at: 1 s, crash: [KR, SG]}")), pattern("answer.still-no-blocks", ledger="east")),
        (
            (link(), faults("{at: 1 s, ledger: east, skew: {office: all, by: 1 min}}")),
            join_patterns(pattern("answer.still-too-late"), ": ", CLOCK_AHEAD),
        ),
        (
            (link(more=", heard_within: 25 s"), faults("{at: 1 s, ledger: east, skew: {office: all, by: 1 min}}")),
            join_patterns(pattern("answer.closed-link-asleep"), ".*: ", CLOCK_AHEAD),
        ),
    ],
)
def test_a_link_that_stands_still_names_its_cause(pieces, cause):
    assert cause.search(remarks(played(MOVES, *pieces)))


@pytest.mark.slow
def test_a_healthy_link_has_no_such_note():
    assert not re.search(
        "still|stalled|delayed|timed out|nothing",
        remarks(played("duration: 80 s", link(more=", heard_within: 25 s"), MOVES)),
    )


@pytest.mark.slow
def test_signers_that_are_gone_are_named_before_and_after_the_run():
    pieces = (link(more=", signatures: 3"), steps(FILED, *EXPELLED, LATER))

    ((code, message),) = warnings(*pieces)
    assert code == "W619"
    assert mentions(message, "'expel'", "'bridge'", "3 signatures", "'west'", "2 signers")
    assert wording("answer.still-signers-gone", needed=3, sender="west", count=2) in remarks(played(*pieces))


@pytest.mark.slow
def test_the_receiver_lowers_the_number_of_signatures_by_motion():
    fewer = change("fewer", "at: 3 s", "signatures: 2", "JP", "KR", "SG")
    pieces = (link(more=", signatures: 3"), steps(FILED, *fewer, *EXPELLED, LATER))
    result = played(*pieces)

    assert warnings(*pieces) == []
    assert (result.ok, seen(result, PacketTaken)[0][2].signers) == (True, ("EM", "MT"))
    assert run(parse(dump_resolved_yaml(result.scenario), result.scenario.name)[0]).digest == result.digest


@pytest.mark.slow
def test_more_signatures_make_a_lie_worthless():
    more = change("more", "at: 3 s", "signatures: 3", "JP", "KR")
    pieces = (INVENTED, ledgers("EM, MT, QM, QN"), link(more=", signatures: 2"), faults(lying("QM, QN")))
    result = played(*pieces, steps(FILED, *more, LATER))

    assert (broken(result), keepers(result), refusals(result)) == ({}, ["east"], {"too-few-signatures"})


@pytest.mark.slow
def test_a_ledger_names_other_notaries_by_motion():
    named = change("named", "at: 5 s", "notaries: [EM]", "EM", "MT", "EE")
    result = played(link("notaries"), steps(FILED, *named, LATER), faults("{at: 15 s, crash: EE}"))

    assert (result.ok, seen(result, PacketTaken)[0][2].signers) == (True, ("EM",))


@pytest.mark.slow
def test_the_signature_of_an_office_that_is_no_notary_does_not_make_up_the_number():
    notaries = "links: [{id: bridge, between: [west, east], proof: notaries, notaries: [EM, MT, QM, JP]}]"
    lie = "{at: 1 s, for: 25 s, relay: {link: bridge, what: lying, signers: [QM, QN]}}"
    result = played(INVENTED, ledgers("EM, MT, QM, QN"), notaries, MOVES, faults(lie))

    assert (result.ok, keepers(result)) == (True, ["east"])
    assert "members-unknown" in refusals(result)


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("keys", "code"),
    [
        ("link: bridge", "E203"),
        ("signatures: 2", "E203"),
        ("link: brige, signatures: 2", "E412"),
        ("link: bridge, signatures: 0", "E302"),
        ("link: bridge, notaries: [EM]", "E209"),
        ("link: bridge, notaries: [JP]", "E413"),
        ("link: bridge, signatures: 2, version: two", "E209"),
    ],
)
def test_a_wrong_motion_about_a_link_gets_one_error(keys, code):
    assert [one for one, _ in warnings(steps(f"{{propose: {{at_office: EM, decision: upgrade, {keys}}}}}"))] == [code]


@pytest.mark.slow
def test_an_offices_review_counts_across_a_link():
    result = run(found("review-ignored"))

    assert (result.ok, outcomes(result)["e"]) == (True, ("accepted", ""))
    assert (
        40 * SECOND < next(one for one in result.measurements if one.name == "crossing_time").stats["max"] < 45 * SECOND
    )


@pytest.mark.slow
def test_reviews_run_side_by_side_outlast_the_expiry_and_a_crash_and_hold_up_no_news():
    sale = "{id: sale, at: 10 s, assign: {right: mark, at_office: EM, from: ann, to: ben}}"
    result = ipchain.run(
        scenario_of(
            "duration: 60 s",
            "offices: {EM: {}, MT: {}, EE: {}, JP: {review: 30 s}, KR: {review: 30 s}, SG: {}}",
            link(),
            steps(FILED, EXTENDED.replace("[JP]", "[JP, KR]"), sale),
            faults("{at: 12 s, for: 2 s, crash: KR}"),
        )
    )
    taken = {row["to_office"]: row["taken_us"] // SECOND for row in table(result, "packets")}

    assert (result.ok, outcomes(result)["extend"], outcomes(result)["sale"]) == (
        True,
        ("accepted", ""),
        ("committed", ""),
    )
    assert 34 <= taken["JP"] <= 37
    assert 44 <= taken["KR"] <= 47  # a restarted office begins again
    assert result.at("20 s").office("SG").state.right("mark").owners == (("ben", 1, 1),)
    assert "<svg" in result.report().html
