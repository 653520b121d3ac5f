"""Warnings about decisions that do more or less than they seem to: short votes, members without a say, undone rules."""

from collections.abc import Iterator, Mapping
from typing import cast

from ipchain.governance.constitution import Constitution, DecisionKind, get_chamber_weights
from ipchain.governance.council import Amended
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import AdmitOffice, AdmitWithVotes, ChangeRules
from ipchain.governance.plugin_rule import PluginRule
from ipchain.governance.voting_record import Poll
from ipchain.rights.clauses import EDITION_2027_05, NAMED_CHANGES
from ipchain.scenario.describing.vote_forecast import VoteForecast
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_voting_period, join_with_and
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport, iter_scalars
from ipchain.scenario.sections.governance import iter_initial_rule_blocks, list_unnamed_changes
from ipchain.scenario.sections.steps import Propose
from ipchain.scenario.sections.steps.ids import assign_ids


def advise_on_decisions(top: ParsedMapping, scenario: Scenario, forecast: VoteForecast, report: ProblemReport) -> None:
    """Warn about the motions that the file's ballots open or adopt. The file must be valid."""
    motion_blocks = dict(_iter_motion_blocks(top, scenario))
    contents = {step.id: step.decision for step in scenario.steps}
    if NAMED_CHANGES.is_in_version(scenario.law):
        for poll in forecast.polls:
            _warn_of_shortened_period(poll, motion_blocks, report)

    for amendment in forecast.amendments:
        content = contents.get(amendment.motion)
        if isinstance(content, ChangeRules):
            _warn_of_undone_values(amendment, content, motion_blocks[amendment.motion], report)
        elif isinstance(content, AdmitOffice) and not isinstance(content, AdmitWithVotes):
            _warn_of_member_without_votes(amendment, content, motion_blocks[amendment.motion], scenario, report)


def warn_of_vetoes_of_candidates(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn if the initial rules give a veto to an office that is not a member yet."""
    observers = scenario.governance.constitution.observers
    vetoes = (block.fields["veto"] for block in iter_initial_rule_blocks(top) if "veto" in block.fields)
    for leaf in (leaf for veto in vetoes for leaf in iter_scalars(veto)):
        if leaf.text in observers:
            message = f"{leaf.text} is not a member at the start, so it has no veto, even once it is admitted"
            report.add("W656", leaf.position, message, "", "Give it the veto by a motion 'change-rules' afterwards.")


def _iter_motion_blocks(top: ParsedMapping, scenario: Scenario) -> Iterator[tuple[str, ParsedMapping]]:
    """Yield the id of each step that proposes a motion, with the keys under `propose`."""
    blocks_by_id = dict(assign_ids(top.blocks("steps"), "step"))
    for step in scenario.steps:
        if isinstance(step.act, Propose):
            step_block = blocks_by_id.get(step.id, top)
            yield step.id, step_block.get_mapping("propose") or step_block


def _warn_of_shortened_period(poll: Poll, motion_blocks: Mapping[str, ParsedMapping], report: ProblemReport) -> None:
    """Warn if a proposer sets a shorter period than the rule's, and no minimum says that it may."""
    rule = poll.electorate.rule
    if rule.min_period_us or not 0 < poll.motion.open_for_us < rule.period_us:
        return
    own_period = format_voting_period(poll.motion.open_for_us)
    message = f"{poll.proposer} shortens the voting period from {format_voting_period(rule.period_us)} to {own_period}"
    advice = (
        "An office that votes later loses its ballot and its veto. 'min_voting_period' under governance sets a limit."
    )
    report.add("W655", motion_blocks[poll.motion.name].locate_key("open_for"), message, "", advice)


def _warn_of_member_without_votes(
    amendment: Amended, admission: AdmitOffice, block: ParsedMapping, scenario: Scenario, report: ProblemReport
) -> None:
    model = amendment.after.model
    office = admission.office
    empty_chambers = [name for name, weights in get_chamber_weights(model).items() if office not in dict(weights)]
    if not empty_chambers or isinstance(model, PluginRule):  # a plugin gives an unlisted member the weight 1
        return
    message = f"{office} is admitted without votes in {join_with_and([repr(name) for name in empty_chambers])}"
    advice = "State its votes beside those of the members, or give it some by a motion 'change-weight'."
    if not NAMED_CHANGES.is_in_version(scenario.law):
        advice = f"Give it votes by a motion 'change-weight', or write 'law: {EDITION_2027_05}' and state them."
    report.add("W656", block.locate_key("office"), message, "", advice)


def _warn_of_undone_values(
    amendment: Amended, change: ChangeRules, block: ParsedMapping, report: ProblemReport
) -> None:
    """Warn if the whole rule of an older edition resets a value that the motion does not name."""
    old_rule = _get_rule(amendment.before, change.decision)
    becomes = block.get_mapping("becomes") or block
    if undone_keys := list_unnamed_changes(becomes, old_rule, change.build_rule()):
        message = f"under this edition of the law, the motion also resets {join_with_and(undone_keys)}"
        advice = f"Repeat the values in force under 'becomes', or write 'law: {EDITION_2027_05}'."
        report.add("W657", becomes.position, message, "", advice)


def _get_rule(constitution: Constitution, decision: str) -> Rule:
    return constitution.rule_for(cast("DecisionKind", decision)) if decision else constitution.default
