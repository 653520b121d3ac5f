"""The last day for a step that had to come in time, and the days of a term that was renewed or ran out."""

from collections.abc import Iterator
from datetime import date
from typing import Final

from ipchain.answers.grounds import grounds_of, is_period
from ipchain.answers.states import parts_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.rights import periods
from ipchain.rights.calendar import day_before
from ipchain.rights.grounds import Grounds
from ipchain.rights.law import office_law
from ipchain.rights.legal_profile import Confidence, Term
from ipchain.rights.lifecycle import Phase, State
from ipchain.rights.parts import RegisterPart
from ipchain.scenario.sections.steps import Challenge, License, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_with_and, legal_clause
from ipchain.sentences.sentence import Sentence

_RUN_OUT: Final = frozenset({State.IN_GRACE, State.EXPIRED})


def deadlines(run: RunFacts, step: Step) -> list[Grounds]:
    """The periods that the step had to keep, as each office found them."""
    code = run.results[step.id].reason
    found = grounds_of(run, step).values()
    return [one for one in found if one.last_day and is_period(one, code)]


def open_to_absolute_grounds(run: RunFacts) -> Iterator[Sentence]:
    """The offices that refused an invalidity as late, and set absolute grounds no limit."""
    for step in run.steps.values():
        act, right = step.act, run.law.rights.get(step.right)
        if isinstance(act, Challenge) and right and run.results[step.id].reason == "challenge-too-late":
            path = f"registers.KIND.challenges.{act.ground}.absolute_within"
            limit = run.files[act.at_office].legal.fact(path, right.kind)
            if limit is not None and not isinstance(limit.value, Term):
                yield answer_clause("absolute-open", office=run.names.office(act.at_office), act=run.names.act(step))


def days_late(run: RunFacts) -> Iterator[tuple[str, int]]:
    """The steps that had a last day, each with the days by which it missed the latest."""
    for step in run.steps.values():
        if last_days := [one.last_day for one in deadlines(run, step) if one.last_day]:
            yield step.id, ((run.results[step.id].decided_on or run.day) - max(last_days)).days


def unverified_weekends(run: RunFacts) -> Iterator[Sentence]:
    """The steps that were in time only because of a weekend for which the office's file has no source."""
    for step in run.steps.values():
        result = run.results[step.id]
        for one in deadlines(run, step) if result.outcome in {*TAKES_EFFECT, "accepted", "partly"} else ():
            weekend, on = dict(one.facts).get("calendar.weekend"), result.decided_on or run.day
            is_unverified = weekend is not None and weekend.confidence is Confidence.UNVERIFIED
            if is_unverified and one.office and one.unmoved and one.last_day and one.unmoved < on <= one.last_day:
                office = run.names.marked(one.office, unverified=True)
                yield answer_clause(
                    "moved-by-weekend", act=run.names.act(step), office=office, day=format_date(one.last_day)
                )


def earlier_receipts(run: RunFacts, right: str = "") -> Iterator[Sentence]:
    """The acts, on this right or on any, whose office states a day of receipt before they were handed in."""
    for step in run.steps_on(right) if right else run.steps.values():
        request = run.requests.get(step.id)
        if step.received_on and request and step.received_on < (handed := run.calendar.on(request.due_us)):
            facts = {"office": run.names.office(request.office), "act": run.names.act(step)}
            yield answer_clause(
                "received-earlier", stated=format_date(step.received_on), day=format_date(handed), **facts
            )


def awaiting_grant(run: RunFacts) -> Iterator[Sentence]:
    """The applications that earn a royalty, and that no period will turn into a right."""
    earning = (step.right for step in run.steps.values() if isinstance(step.act, License) and step.act.royalty)
    for name in dict.fromkeys(earning):
        for part in parts_of(run, name):
            if part.phase is Phase.PENDING and part.opposable_until is None and run.files[part.office].legal.is_known:
                yield answer_clause("awaits-grant", right=run.names.right(name), office=run.names.office(part.office))


def terms_run_out(run: RunFacts) -> Iterator[Sentence]:
    """The terms that ended without a renewal, with the last day of their grace period."""
    for name in run.names.filings:
        offices: dict[tuple[str, date, date], list[Sentence]] = {}
        for part in parts_of(run, name):
            if (
                part.expires_on
                and part.grace_until
                and part.state in _RUN_OUT
                and part.expires_on <= part.stays[-1].since
            ):
                key = "term-in-grace" if part.is_live else "term-not-renewed"
                days = day_before(part.expires_on), day_before(part.grace_until)
                offices.setdefault((key, *days), []).append(_office(run, name, part))
        for (key, end, last), some in offices.items():
            yield legal_clause(
                key,
                right=run.names.right(name),
                offices=join_with_and(some),
                day=format_date(end),
                last=format_date(last),
            )


def _office(run: RunFacts, name: str, part: RegisterPart) -> Sentence:
    kind, rules = run.law.rights[name].kind, office_law(run.files[part.office].legal)
    has_grace = part.state in _RUN_OUT and not part.shares_term and kind in rules.kinds
    grounds = (periods.to_renew if has_grace else periods.of_term)(kind, part, rules)
    return run.names.marked(
        part.office, unverified=any(one.confidence is Confidence.UNVERIFIED for one in grounds.stated)
    )
