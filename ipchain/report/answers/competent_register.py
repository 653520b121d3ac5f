"""Writes the remark that an office recorded a change of holder which, in law, only WIPO may record.

WIPO keeps the register of international registrations. If it does not in a scenario, the ledger accepts the change from
another office. The rule is in `ipchain.rights.dealings.competent_register`.
"""

from collections.abc import Iterator

from ipchain.report.answers.tags import Tag
from ipchain.rights.acts import get_act_kind
from ipchain.rights.dealings.competent_register import is_matter_for_wipo
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.office_law import clauses
from ipchain.scenario.sections.steps import Assign, Step
from ipchain.sentences.clauses import MAX_LISTED, answer_clause, join_with_and, make_literal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.run_law import RightChange


def describe_recordals_in_place_of_wipo(run: RunFacts) -> Iterator[Sentence]:
    """Name the changes of holder that were accepted only because WIPO does not keep the registration in this run."""
    if not clauses.INTERNATIONAL_REGISTER.is_in_version(run.scenario.law):
        return

    steps_by_article: dict[str, dict[str, Step]] = {}
    for ledger in run.ledgers.values() or (run,):
        for changes in ledger.law.state.changes.values():
            for change in changes:
                step = run.steps.get(change.entry.reference)
                if step is not None and _is_in_place_of_wipo(change, step):
                    article = clauses.INTERNATIONAL_REGISTER.get_article(change.after.kind.value)
                    steps_by_article.setdefault(article, {})[step.id] = step

    for article, steps in steps_by_article.items():
        offices = list(dict.fromkeys(step.office for step in steps.values()))[:MAX_LISTED]
        rights = dict.fromkeys(run.names.right(step.right) for step in steps.values())
        yield answer_clause(
            "in-place-of-wipo",
            offices=run.names.offices(offices),
            rights=join_with_and(list(rights)[:MAX_LISTED]),
            article=make_literal_clause(article),
            tags=Tag.IN_PLACE_OF_WIPO,
        )


def _is_in_place_of_wipo(change: RightChange, step: Step) -> bool:
    if change.before is None or get_act_kind(change.entry.verb).event is not Event.ASSIGN:
        return False
    office = change.entry.register
    if isinstance(step.act, Assign):
        return not step.act.ordered and is_matter_for_wipo(change.before, office, step.act.territory, change.day)
    return is_matter_for_wipo(change.before, office, (office,), change.day)
