"""Turns the missing facts of an answer into questions for a lawyer, and into the YAML that states the replies."""

from collections.abc import Iterator

from ipchain.foundation.trace import DecisionEnacted
from ipchain.report.answers.model import LawQuestion, LawReply
from ipchain.report.answers.short import format_heading
from ipchain.rights.office_law.clauses import EDITION_2027
from ipchain.rights.office_law.law import parse_law_version
from ipchain.scenario.completing.law_points import LawPoint, find_law_point
from ipchain.scenario.data.assumed_law import Assumption
from ipchain.scenario.data.law_editions import get_edition
from ipchain.scenario.sections.assume import write_assume_lines
from ipchain.sentences.clauses import as_sentence
from ipchain.simulator.facts.run_facts import RunFacts


def can_assume(run: RunFacts) -> bool:
    """Return whether the scenario could have the key `assume`: not under an old edition, nor with a change of law."""
    if get_edition(run.scenario.law) < EDITION_2027:
        return False
    return not any(parse_law_version(decision.concerns) for _, decision in run.events.select(DecisionEnacted))


def list_law_questions(run: RunFacts, missing_facts: tuple[tuple[str, str], ...]) -> Iterator[LawQuestion]:
    """Yield a question for each missing fact, if the scenario can state the reply."""
    if not missing_facts or not can_assume(run):
        return
    for office, path in missing_facts:
        if point := find_law_point(path):
            yield LawQuestion(
                office=office,
                office_name=run.names.office(office).localize(),
                path=path,
                question=as_sentence(point.ask(), "question"),
                replies=list_replies(point),
                is_open=point.values.is_open,
            )


def list_replies(point: LawPoint) -> tuple[LawReply, ...]:
    """List the replies that are offered for a point of law, the usual ones first."""
    return tuple(LawReply(value, format_heading(point.describe_reply(value))) for value in point.values.offered)


def format_assume_yaml(run: RunFacts, questions: tuple[LawQuestion, ...]) -> str:
    """Write the scenario's whole key `assume`, with the first reply to each question."""
    replies = (Assumption(question.office, question.path, question.replies[0].value) for question in questions)
    # An assumption such as `national` can leave its own fact missing. The reply then takes its place.
    assumptions = {(fact.offices, fact.path): fact for fact in (*run.scenario.whole.assume, *replies)}
    return "".join(f"{line.text}\n" for line in write_assume_lines(tuple(assumptions.values())))
