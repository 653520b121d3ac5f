"""A quota decides as the file means it, or the file is refused."""

import pytest

from ipchain.scenario.describing.vote_forecast import forecast_votes
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.stored import load_stored
from ipchain.tools.advice.needs.reading import parse_needs
from tests.support.scenario.dated_vote_files import find_error, load, write

THREE = "[EM, GB, JP]"
FIVE = "[EM, GB, JP, US, KR]"
ALL_YES = "vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes, DE: yes}}"
FUNDERS = "model: two-chamber, chambers: {offices: majority, funders: {weights: {EM: 3, JP: 2, US: 3}}}"


def propose(decision):
    return f"id: motion, propose: {{at_office: EM, decision: {decision}}}"


SUSPENSION = propose("suspend-office, office: JP")
EXPULSION = propose("expel-office, office: DE")


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("written", "fraction", "governance", "offices", "steps"),
    [
        ("66.7 %", "2/3", "{rule: SHARE}", THREE, [SUSPENSION]),
        ("66.67%", "2/3", "{quota: SHARE}", THREE, [SUSPENSION]),
        ("66.6 %", "2/3", "{quota: SHARE, more_than: yes}", THREE, [SUSPENSION]),
        ("66.6 %", "2/3", "{model: weighted, quota: SHARE, weights: {EM: 900, GB: 700, JP: 400}}", THREE, [SUSPENSION]),
        ("33.3 %", "1/3", "{quota: SHARE, more_than: yes}", THREE, [SUSPENSION]),
        ("33.34 %", "1/3", "{participation_quorum: SHARE}", THREE, [SUSPENSION]),
        ("57.2 %", "4/7", "{quota: SHARE}", "[EM, GB, JP, US, KR, DE, FR]", [SUSPENSION]),
        ("66.7 %", "2/3", "{quota: SHARE, quota_of: cast}", FIVE, [SUSPENSION]),
        ("66.7 %", "2/3", "{decisions: {upgrade: SHARE}}", THREE, [SUSPENSION]),
        ("66.7 %", "2/3", "{model: two-chamber, chambers: {a: SHARE, b: {offices: [EM]}}}", THREE, [SUSPENSION]),
        ("66.7 %", "2/3", "majority", THREE, [propose("change-rules, becomes: SHARE")]),
        ("66.7 %", "2/3", "{rule: SHARE}", "[EM, GB, JP, DE]", [EXPULSION, ALL_YES]),
        ("66.7 %", "2/3", "{rule: SHARE}", "[EM, GB, JP, DE]", [SUSPENSION, "withdraw: {office: DE}"]),
    ],
)
def test_a_rounded_percentage_that_needs_other_votes_is_refused(written, fraction, governance, offices, steps):
    text = write(*steps, offices=offices, governance=governance)

    error = find_error(text.replace("SHARE", written))

    assert (error.code, f"'{fraction}'" in error.note) == ("E209", True)
    assert written in text.replace("SHARE", written).splitlines()[error.spot.line - 1]
    load(text.replace("SHARE", fraction))


@pytest.mark.parametrize(
    ("share", "offices"), [("66.7 %", FIVE), ("66.6 %", THREE), ("67 %", THREE), ("50.1 %", "[EM, JP]")]
)
def test_any_other_percentage_loads(share, offices):
    load(write(SUSPENSION, offices=offices, governance=f"{{rule: {share}}}"))


def test_the_exact_value_of_the_percentage_is_offered_and_survives_resolving():
    text = write(SUSPENSION, offices=THREE, governance="{rule: 66.7 %, participation_quorum: 667/1000}")
    assert "'667/1000'" in " ".join(find_error(text).advice)

    scenario = load(text.replace("66.7 %", "667/1000"))

    assert load(dump_resolved_yaml(scenario)).governance == scenario.governance


def test_a_rounded_percentage_is_refused_on_one_of_several_ledgers():
    ledgers = "{west: {offices: [EM, GB, US], governance: {rule: 66.7 %}}, east: {offices: [JP, KR]}}"

    error = find_error(write(propose("suspend-office, office: GB"), offices=FIVE, ledgers=ledgers))

    assert "'2/3'" in error.note


def test_a_stored_run_keeps_its_rounded_percentage():
    resolved = dump_resolved_yaml(load(write(SUSPENSION, offices=THREE, governance="{rule: 70 %}")))

    stored = load_stored(ScenarioText("vote", "vote", resolved.replace("70 %", "66.7 %").encode()))

    assert float(stored.governance.constitution.default.quota) == 0.667


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    ("decisions", "motion"),
    [
        (", decisions: {expel-office: unanimity}", "expel-office, office: KR"),
        ("", "change-rules, rule: expel-office, becomes: unanimity"),
        ("", "change-rules, becomes: {quota: 3/4}"),
    ],
)
def test_a_quota_that_would_bind_only_one_chamber_is_refused(decisions, motion):
    text = write(propose(motion), offices=FIVE, governance=f"{{{FUNDERS}{decisions}}}")

    error = find_error(text)

    assert (error.code, "'offices'" in error.message) == ("E209", True)
    load(text.replace("offices: majority", "offices: {}"))


def test_a_decisions_quota_binds_both_chambers_that_have_none_of_their_own():
    chambers = FUNDERS.replace("offices: majority", "offices: {}")
    ballots = "vote: {proposal: motion, ballots: {KR: no, GB: no, EM: yes, JP: yes, US: yes}}"
    governance = f"{{{chambers}, rule: majority, decisions: {{expel-office: unanimity}}}}"

    scenario = load(write(propose("expel-office, office: KR"), ballots, offices=FIVE, governance=governance))

    assert [poll.status for poll in forecast_votes(scenario).polls] == ["rejected"]


def test_a_rounded_percentage_in_a_needs_file_is_refused():
    text = "title: Three\nfilings: {EM: 100, GB: 100, JP: 100}\nrule: {quota: 66.7 %}\n"

    (error,) = (problem for problem in parse_needs(text, "three")[1] if problem.severity == "error")

    assert error.note == "write '2/3'"
    assert parse_needs(text.replace("66.7 %", "2/3"), "three")[0] is not None
