"""Tells what became of deposits, what a check of one found, and what an entry means for a work or a secret."""

from collections.abc import Iterator

from ipchain.answers.model import Statement
from ipchain.answers.states import parts_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.calendar import day_before
from ipchain.rights.items import Deposited
from ipchain.rights.legal_profile import Confidence
from ipchain.scenario.sections.steps import Disclose, OnDeposit, Prove, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, legal_clause, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.trace import DecisionEnacted


def deposit_of(run: RunFacts, step: Step) -> Deposited | None:
    """The deposit that a step made; None if it made none."""
    return run.law.deposits.get((step.office, step.id)) if step.is_deposit else None


def of_deposit(run: RunFacts, step: Step) -> Statement | None:
    """Whether the contents of a step are erased, published or held, and who had access to them."""
    held = deposit_of(run, step)
    if held is None:
        return None
    attempts = run.tried.get(step.id, ())
    tried = {one.office for one in attempts}
    having = list(dict.fromkeys(one.office for one in attempts if one.came_of_it == "read"))
    facts = {"contents": step.id, "count": len(having), "total": len(tried)}
    access = legal_clause("deposit-access", contents=step.id, offices=run.names.offices(held.holders))
    if held.erased_on is not None and held.is_erased(run.day):
        key = "deposit-erased-but" if having else "deposit-erased"
        first = legal_clause(key, day=format_date(held.erased_on), offices=run.names.offices(having), **facts)
        unknown = [office for office in run.files if held.is_open_to(office) and office not in tried]
        more = join_clauses(
            (
                legal_clause("deposit-was-public", contents=step.id) if held.published_on else access,
                legal_clause("deposit-unknown", contents=step.id, offices=run.names.offices(unknown))
                if unknown
                else None,
                answer_clause("deposit-remains"),
            )
        )
    elif held.published_on is not None:
        first = legal_clause(
            "deposit-published", day=format_date(held.published_on), since=format_date(held.day), **facts
        )
        more = legal_clause("deposit-access-before", contents=step.id, offices=run.names.offices(held.holders))
    else:
        first, more = legal_clause("deposit-dated", contents=step.id, day=format_date(held.day)), access
    at = run.results[step.id].decided_us
    return Statement("secret", first, more, f"EntryExecuted and ContentsTried {step.id}", step.id, at)


def of_step(run: RunFacts, step: Step) -> Statement | None:
    """What a step that checks, publishes or erases a deposit came to; None for any other, or a refused one."""
    act, result = step.act, run.results[step.id]
    if not isinstance(act, Disclose | Prove | OnDeposit):
        return of_deposit(run, step) if step.verb == "deposit" else None
    held = deposit_of(run, run.steps[act.contents_of])
    if held is None or result.outcome in {"", "refused"} or result.decided_us is None:
        return None
    if isinstance(act, OnDeposit):
        return of_deposit(run, run.steps[act.contents_of])
    offices = run.names.offices(act.to if isinstance(act, Disclose) else (act.at_office,))
    facts = {"offices": offices, "contents": act.contents_of, "day": format_date(held.day)}
    if result.outcome == "valid":
        first = legal_clause("asked-unchanged", **facts)
    elif result.reason == "another-text":
        first = legal_clause("asked-replaced", **facts)
    else:
        return None
    depositor, more = run.names.office(held.office), None
    if isinstance(act, Disclose):
        waited = round_duration(result.decided_us - (result.due_us or 0))
        first = join_clauses(
            (first, answer_clause("deposit-handed", office=run.names.office(act.at_office), waited=waited))
        )
    elif any(
        (one.kind, one.concerns) == ("expel-office", held.office) and not one.obstacle and at <= result.decided_us
        for at, one in run.ledger_of(step).events(DecisionEnacted)
    ):
        more = answer_clause("deposit-office-left", office=depositor)
    return Statement("secret", first, more, f"StepDecided {step.id}", step.id, result.decided_us)


def erasures(run: RunFacts) -> Iterator[Sentence]:
    """For each erased deposit: that it is erased, and who had access to it."""
    for step in run.scenario.steps:
        held = deposit_of(run, step)
        if held is not None and held.is_erased(run.day) and (told := of_deposit(run, step)) and told.more:
            yield from (told.first, told.more)


def without_filing(run: RunFacts) -> Iterator[Sentence]:
    """What the offices' files say of each living work and secret, and when its term ends."""
    for name, right in run.law.rights.items():
        for part in parts_of(run, name):
            legal, clauses = run.files[part.office].legal, []
            for key in ("needs_entry", "excludes_others"):
                fact = legal.fact(f"registers.KIND.{key}", right.kind)
                if fact is not None and not fact.value and part.is_live:
                    office = run.names.marked(part.office, unverified=fact.confidence is Confidence.UNVERIFIED)
                    clauses.append(
                        legal_clause(f"not-{key.replace('_', '-')}", right=run.names.right(name), office=office)
                    )
            if clauses and part.expires_on is not None:
                facts = {"right": run.names.right(name), "offices": run.names.office(part.office)}
                clauses.append(legal_clause("term-until", day=format_date(day_before(part.expires_on)), **facts))
            if clauses:
                yield join_clauses(clauses)
