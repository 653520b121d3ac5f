"""Expectations on membership hold, fail and stay untested as the offices' copies show."""

import pytest

from ipchain.analysis.checkers.expectations.membership import MembershipChecker
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import DecisionEnacted, LedgerShown, OfficeStarted, RunEnded
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.scenario.applied_edits import load_valid

HOLDS, FAILED, NOT_TESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED
HEAD = "ipchain: 1\ntitle: Membership\nduration: 15 s\n"
CANDIDATE = (
    "offices: [EM, GB, JP, US, KR]\nconsensus: {protocol: raft, validators: [EM, GB, JP, US], first_leader: EM}\n"
)


def write_motion(decision, office, ballot="yes", at_s=2):
    return (
        f"  - {{id: {decision}, at: {at_s} s, propose: {{at_office: GB, decision: {decision}, office: {office}}}}}\n"
        f"  - vote: {{proposal: {decision}, ballots: {{EM: {ballot}, GB: {ballot}, JP: {ballot}}}}}\n"
    )


ADMISSION = CANDIDATE + "steps:\n" + write_motion("admit-office", "KR")
EXPULSION = CANDIDATE + "steps:\n" + write_motion("expel-office", "US")
SUSPENSION = CANDIDATE + "steps:\n" + write_motion("suspend-office", "US")
INVENTED = "offices: {EM: {}, GB: {}, JP: {}, US: {}, QM: {name: M, near: EM}}\nconsensus: pbft\n"

FINDINGS_BY_STORY = {
    ADMISSION: {
        "eventually: {member: KR}": HOLDS,
        "eventually: {not_member: KR}": FAILED,
        "eventually: {member: KR}, after: admit-office ends, within: 8 s": HOLDS,
        "eventually: {member: KR}, after: admit-office starts, within: 1 ms": FAILED,
        "at_end: {members: [KR, EM, GB, JP, US], suspended: []}": HOLDS,
        "at_end: {members: [EM, GB, JP, US]}": FAILED,
        "at_end: {suspended: [US]}": FAILED,
    },
    CANDIDATE + "steps:\n" + write_motion("admit-office", "KR", "no"): {
        "eventually: {member: KR}": FAILED,
        "at_end: {not_member: KR}": HOLDS,
        "eventually: {not_member: KR}": NOT_TESTED,
        "eventually: {suspended: []}": NOT_TESTED,
    },
    EXPULSION + "faults: [{at: 1 s, crash: US}]\n": {
        "eventually: {not_member: US}": HOLDS,
        "at_end: {member: US}": FAILED,
        "at_end: {not_member: US, at_offices: all}": NOT_TESTED,
    },
    SUSPENSION: {
        "at_end: {member: US, suspended: [US]}": HOLDS,
        "at_end: {not_member: US}": FAILED,
        "at_end: {suspended: []}": FAILED,
    },
    SUSPENSION + write_motion("readmit-office", "US", at_s=8): {
        "at_end: {suspended: []}": HOLDS,
        "eventually: {suspended: []}": HOLDS,
        "eventually: {suspended: [US]}": FAILED,
        "eventually: {suspended: [US]}, after: suspend-office ends, within: 5 s": HOLDS,
    },
    ADMISSION + "faults: [{at: 1 s, partition: {isolate: US}}]\n": {
        "eventually: {member: KR}": FAILED,
        "eventually: {member: KR, at_offices: [EM, GB]}": HOLDS,
    },
    ADMISSION + "faults: [{at: 9 s, crash: JP}]\n": {"at_end: {member: KR}": NOT_TESTED},
    ADMISSION + "faults: [{id: outage, at: 9 s, for: 1 s, crash: JP}]\n": {
        "at_end: {member: KR}": HOLDS,
        "eventually: {member: KR}, after: outage ends, within: 1 s": NOT_TESTED,
    },
    ADMISSION + "budget: {events: 100}\n": {"at_end: {not_member: KR}": NOT_TESTED},
    INVENTED + "faults: [{at: 1 s, byzantine: {office: QM, behaviour: silent}}]\n": {
        "at_end: {member: QM}": HOLDS,
        "at_end: {member: QM, at_offices: [QM]}": NOT_TESTED,
    },
}


def write_story(story, checks):
    return HEAD + story + "expect:\n" + "".join(f"  - {{{check}}}\n" for check in checks)


def list_findings(result):
    return [verdict.finding for verdict in result.verdicts if not verdict.built_in]


@pytest.mark.slow
@pytest.mark.parametrize("story", FINDINGS_BY_STORY, ids=range(len(FINDINGS_BY_STORY)))
def test_each_check_has_the_finding_that_follows_from_the_motions(story):
    expected = FINDINGS_BY_STORY[story]
    result = run(load_valid(write_story(story, expected)))
    assert dict(zip(expected, list_findings(result), strict=True)) == expected


@pytest.mark.slow
def test_a_failure_names_the_members_in_both_languages():
    observed = run(load_valid(write_story(ADMISSION, ["at_end: {not_member: KR}"]))).verdicts[0].observed
    assert "the members are EM, GB, JP, KR and US" in observed
    assert "成员为" in observed.text("zh")


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("has_reported", "height_on_disk", "finding"),
    [(True, 3, HOLDS), (True, 2, FAILED), (False, 3, HOLDS), (False, 2, FAILED)],
)
def test_after_a_restart_a_copy_has_the_decisions_of_the_blocks_on_its_disk(has_reported, height_on_disk, finding):
    scenario = load_valid(write_story(ADMISSION, ["at_end: {member: KR, at_offices: [US]}"]))
    checker = MembershipChecker(scenario.expect[0], scenario)
    for office in ("EM", "US") if has_reported else ("EM",):
        checker.observe(1, DecisionEnacted(office, 4, "admit-office", "admit-office", "KR"))
    checker.observe(2, OfficeStarted("US", height=height_on_disk, head="", again=True))
    checker.observe(3, LedgerShown("US", up=True, height=height_on_disk, head="", state_root=""))
    checker.observe(3, RunEnded("completed"))
    assert checker.evaluate(3).finding is finding


@pytest.mark.sampled(7)
@pytest.mark.parametrize("kind", ["at_end", "eventually"])
@pytest.mark.parametrize(
    ("check", "decision", "office"),
    [
        ("member: KR", "admit-office", "KR"),
        ("not_member: JP", "expel-office", "JP"),
        ("members: [EM, GB, US]", "expel-office", "JP"),
        ("suspended: [JP]", "suspend-office", "JP"),
    ],
)
def test_an_office_that_skips_a_decision_fails_the_check(kind, check, decision, office):
    scenario = load_valid(write_story(CANDIDATE, [f"{kind}: {{{check}}}"]))
    offices = ("EM", "GB", "JP", "US", "KR")

    def judge(enacting_offices):
        checker = MembershipChecker(scenario.expect[0], scenario)
        for code in enacting_offices:
            checker.observe(1, DecisionEnacted(code, 4, "motion", decision, office))
        for code in offices:
            checker.observe(2, LedgerShown(code, up=True, height=4, head="", state_root=""))
        checker.observe(2, RunEnded("completed"))
        return checker.evaluate(2)

    assert judge(offices).finding is HOLDS
    verdict = judge(set(offices) - {"US"})
    assert (verdict.finding, verdict.offices) == (FAILED, ("US",))


@pytest.mark.slow
def test_each_of_several_ledgers_has_its_own_members():
    story = (
        "offices: [EM, GB, JP, US, KR]\nledgers: {west: {offices: [EM, GB, JP, US]}, east: {offices: [US, KR]}}\n"
        "steps:\n" + write_motion("expel-office", "US")
    )
    checks = [f"ledger: {ledger}, at_end: {{member: US}}" for ledger in ("west", "east")]
    result = run(load_valid(write_story(story, checks)))
    findings = {verdict.id: verdict.finding for verdict in result.verdicts}
    assert (findings["check-1"], findings["check-2"]) == (FAILED, HOLDS)


@pytest.mark.slow
def test_a_refounding_sets_the_members():
    story = (
        "offices: [EM, GB, JP, US]\ngovernance: {emergency: {signers: [EM, GB], after: 2 s}}\n"
        "faults: [{at: 3 s, crash: [JP, US]}]\nsteps: [{at: 9 s, refound: {at_office: EM, members: [EM, GB]}}]\n"
    )
    checks = ["at_end: {members: [EM, GB]}", "at_end: {member: JP}"]
    assert list_findings(run(load_valid(write_story(story, checks)))) == [HOLDS, FAILED]


@pytest.mark.slow
def test_the_resolved_text_keeps_every_check():
    all_checks = (check for findings in FINDINGS_BY_STORY.values() for check in findings)
    checks = [check for check in all_checks if "QM" not in check and "outage" not in check]
    scenario = load_valid(write_story(ADMISSION + write_motion("suspend-office", "US", at_s=5), checks))
    reloaded = load_valid(dump_resolved_yaml(scenario))
    assert [(entry.kind, entry.check) for entry in reloaded.expect] == [
        (entry.kind, entry.check) for entry in scenario.expect
    ]


@pytest.mark.parametrize("check", ["at_end: {member: KR, state: up}", "eventually: {member: KR, leader: any}"])
def test_a_key_of_another_check_is_refused(check):
    assert [problem.code for problem in parse(write_story(ADMISSION, [check]), "story")[1]] == ["E209"]


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    "offices",
    [
        "offices: [EM, GB, JP, US]\nconsensus: pbft\n",
        "offices:\n  - EM\n  - GB\n  - JP\n  - US\n",
        "offices: {EM: {}, GB: {}, JP: {}, US: {}}\nconsensus: {protocol: pbft, validators: [EM, GB, JP, US]}\n",
    ],
)
def test_a_candidate_that_is_not_listed_is_inferred(offices):
    story = offices + "steps:\n" + write_motion("admit-office", "KR")
    constitution = load_valid(write_story(story, ["eventually: {member: KR}"])).governance.constitution
    assert (set(constitution.members), constitution.observers) == ({"EM", "GB", "JP", "US"}, ("KR",))
