"""Warnings about a scenario's voting rules, and about motions and ballots that will not work as written."""

from contextlib import suppress

from ipchain.governance.amendment import amend_constitution
from ipchain.governance.constitution import KINDS, list_electorates_by_turn
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GovernanceError
from ipchain.governance.game import build_voting_game, find_disjoint_winning_coalitions
from ipchain.governance.motions import KIND_OF, AmendRule, ChangeRules, Upgrade
from ipchain.governance.settings import parse_settings_change
from ipchain.problems import Position
from ipchain.rights.office_law.law import parse_law_version
from ipchain.scenario.checking.decision_advice import advise_on_decisions
from ipchain.scenario.checking.references import explain_candidate
from ipchain.scenario.completing.guarantees import find_initial_schemas
from ipchain.scenario.describing.vote_forecast import PredictedRefusal, VoteForecast, forecast_votes
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration, join_with_and
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport
from ipchain.scenario.sections.expectations import Decision, Outcome
from ipchain.scenario.sections.link_motions import parse_link_change, parse_link_draft
from ipchain.scenario.sections.steps import Propose, Refound, Vote, Withdraw
from ipchain.sentences.reasons import VOTE_REASONS

_MAX_NAMED_OFFICES = 6
"""A message gives only the size of a larger group."""


def advise_on_votes(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about motions that have no effect, stay open or will be refused. The file must be valid."""
    if not any(isinstance(step.act, Propose | Vote | Withdraw | Refound) for step in scenario.steps):
        return
    _warn_of_ineffective_motions(top, scenario, report)
    forecast = forecast_votes(scenario)
    _warn_of_open_votes(top, scenario, forecast, report)
    _warn_of_refusals(top, scenario, forecast, report)
    advise_on_decisions(top, scenario, forecast, report)


def _warn_of_ineffective_motions(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    blocks_by_line = {block.position.line: block for block in top.blocks("steps")}
    for step in scenario.steps:
        if not isinstance(step.decision, Upgrade) or not _is_only_recorded(step.decision):
            continue
        motion = blocks_by_line[step.line].get_mapping("propose")
        position = motion.fields["decision"].position if motion else blocks_by_line[step.line].position
        message = "a decision of the kind 'upgrade' is recorded, and nothing else happens"
        note = _suggest_schema_syntax(step.decision, scenario)
        report.add("W611", position, message, note, "The vote itself is simulated in full.")


def _is_only_recorded(upgrade: Upgrade) -> bool:
    """Return whether an upgrade changes no link, setting or law."""
    if any(parse_link_draft(upgrade)) or parse_link_change(upgrade):
        return False
    return not parse_settings_change(upgrade.version) and not parse_law_version(upgrade.version)


def _suggest_schema_syntax(upgrade: Upgrade, scenario: Scenario) -> str:
    """Explain how to name a schema if an upgrade's version seems meant as one. Otherwise return an empty string."""
    if "schema" in upgrade.version.lower() or find_initial_schemas(scenario):
        return "a schema is the word and a whole number: write 'version: schema 2'"
    return ""


def _warn_of_open_votes(top: ParsedMapping, scenario: Scenario, forecast: VoteForecast, report: ProblemReport) -> None:
    """Warn about an expected decision whose vote is still open when the run ends."""
    closing_times = {poll.motion.name: poll.closes_at for poll in forecast.polls if poll.status == "open"}
    blocks_by_line = {block.position.line: block for block in top.blocks("expect")}
    for expectation in scenario.expect:
        check = expectation.check
        if isinstance(check, Decision) and check.proposal in closing_times:
            vote_end = format_duration(closing_times[check.proposal])
            run_end = format_duration(scenario.duration_us)
            message = f"'{expectation.id}' will not be tested: by the given ballots, the vote is open until {vote_end}"
            advice = f"The run ends at {run_end}. Make 'duration' longer, or 'voting_period' shorter."
            report.add("W604", blocks_by_line[expectation.line].position, message, "", advice)


def _warn_of_refusals(top: ParsedMapping, scenario: Scenario, forecast: VoteForecast, report: ProblemReport) -> None:
    """Warn about a motion or ballot that will be refused, unless an expectation checks the outcome of its step."""
    blocks_by_line = {block.position.line: block for block in top.blocks("steps")}
    offices = [office.code for office in scenario.offices]
    checked_ids = {expectation.check.step for expectation in scenario.expect if isinstance(expectation.check, Outcome)}
    for refusal in forecast.refusals:
        if refusal.step.id in checked_ids:
            continue
        block = blocks_by_line[refusal.step.line]
        message = f"what {refusal.office} submits with '{refusal.step.id}' will be refused: {refusal.reason}"

        advice = [VOTE_REASONS[refusal.reason].text()]
        motion = block.get_mapping("propose")
        candidate = motion.get("office", str) if motion else None
        if refusal.reason == "office-is-member" and candidate:
            advice.append(explain_candidate(candidate, offices))
        report.add("W612", _locate_refusal(block, refusal), message, "", *advice)


def _locate_refusal(step_block: ParsedMapping, refusal: PredictedRefusal) -> Position:
    """Return the position of the refused ballot, or else that of the whole step."""
    vote = step_block.get_mapping("vote")
    ballots = vote.get_mapping("ballots") if vote else None
    return ballots.locate_key(refusal.office) if ballots else step_block.position


def warn_of_rival_majorities(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about an initial or proposed voting rule under which two disjoint groups of offices can both win."""
    initial_constitution = scenario.governance.constitution
    governance = top.get_mapping("governance")
    initial_position = governance.locate_key("quota") if governance else top.locate_key("governance")
    blocks_by_line = {block.position.line: block for block in top.blocks("steps")}

    constitutions = [(initial_constitution, initial_position)]
    for step in scenario.steps:
        if isinstance(step.act, Propose) and isinstance(step.act.content, ChangeRules | AmendRule):
            with suppress(GovernanceError):
                constitutions.append(
                    (amend_constitution(initial_constitution, step.act.content), blocks_by_line[step.line].position)
                )

    seen_electorates: set[Electorate] = set()
    for constitution, position in constitutions:
        electorates = (electorate for kind in KINDS for electorate in list_electorates_by_turn(constitution, kind))
        new_electorates = [electorate for electorate in electorates if electorate not in seen_electorates]
        seen_electorates.update(new_electorates)

        for electorate in dict.fromkeys(new_electorates):
            groups = find_disjoint_winning_coalitions(build_voting_game(electorate))
            if not groups:
                continue
            first, second = (
                join_with_and(group) if len(group) <= _MAX_NAMED_OFFICES else f"{len(group)} offices"
                for group in groups
            )
            message = f"two groups without a common member can both win: {first} against {second}"
            report.add("W650", position, message, "", "Ask for more than half: 'rule: majority'.")
            break


def warn_of_abstentions(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn once if an office abstains and the file leaves `quota_of` at its default, where that counts as no."""
    variants = top.get_mapping("variants")
    if variants is not None and "governance" in variants.key_positions:
        return

    governance = top.get_mapping("governance")
    decisions = governance.get_mapping("decisions") if governance else None
    kinds = {step.id: KIND_OF[type(step.act.content)] for step in scenario.steps if isinstance(step.act, Propose)}
    for step_block in top.blocks("steps"):
        vote = step_block.get_mapping("vote")
        ballots = vote.get_mapping("ballots") if vote else None
        if vote is None or ballots is None:
            continue

        kind = kinds.get(vote.get("proposal", str) or "")
        rule_for_kind = decisions.get_mapping(kind) if decisions and kind else None
        if any(rule is not None and "quota_of" in rule.key_positions for rule in (governance, rule_for_kind)):
            continue

        for ballot in ballots.fields.values():
            if isinstance(ballot, ParsedScalar) and ballot.text == "abstain":
                message = "the quota is of all entitled votes, so an abstention counts as no"
                advice = "Write 'quota_of: all' or 'quota_of: cast' under governance."
                report.add("W602", ballot.position, message, "", advice)
                return
