"""Tells what is due when: fees and declarations, what a default has ended, and royalties."""

from collections.abc import Iterable, Iterator
from datetime import date

from ipchain.experiment.run_facts import RunFacts
from ipchain.report.answer.states import at_the_latest
from ipchain.report.answer.unverified import fact_is_unverified
from ipchain.rights.accounts import Account
from ipchain.rights.items import RENEWAL_FEE, ROYALTY
from ipchain.rights.royalties import AFTER_END
from ipchain.scenario.sections.steps import License
from ipchain.sentences.amounts import in_currency
from ipchain.sentences.clauses import MOST_LISTED, day, law, listed, say
from ipchain.sentences.sentence import Sentence

_ORDER = ("missed", "overdue", "stopped", "due", "running", "upcoming", "unknown")
"""The states that are told, the most telling first."""


def defaults(run: RunFacts, right: str) -> Iterator[Sentence]:
    """The fees and declarations that were missed on a right, or are overdue."""
    for one in _accounts(run, (right,)):
        yield from _clauses(run, one) if one.state in {"missed", "overdue"} else ()


def grounds_of_debt(run: RunFacts, accounts: Iterable[Account]) -> Iterator[Sentence]:
    """Why these accounts stand as they do. A sum that the answer has is not told again."""
    for one in sorted((one for one in accounts if one.state in _ORDER), key=lambda one: _ORDER.index(one.state)):
        yield from (clause for clause in _clauses(run, one) if clause.key not in {"royalty-owed", "royalty-settled"})


def duty_clauses(run: RunFacts, right: str) -> list[Sentence]:
    """What is due on a right."""
    return [clause for one in _accounts(run, (right,)) for clause in _clauses(run, one)]


def duty_remarks(run: RunFacts) -> Iterator[Sentence]:
    """What is due on all rights, as far as a reader can take it in."""
    for one in _accounts(run)[:MOST_LISTED]:
        yield from _clauses(run, one)


def _accounts(run: RunFacts, rights: Iterable[str] = ()) -> list[Account]:
    accounts = (one for right in rights or run.law.rights for one in run.law.accounts(right) if one.state in _ORDER)
    return sorted(accounts, key=lambda one: _ORDER.index(one.state))


def _clauses(run: RunFacts, account: Account) -> Iterator[Sentence]:
    return _of_royalty(run, account) if account.duty == ROYALTY else _of_fee(run, account)


def _of_fee(run: RunFacts, one: Account) -> Iterator[Sentence]:
    path = "protection.grace" if one.duty == RENEWAL_FEE else f"duties.{one.duty}.due"
    office = run.names.marked(one.office, unverified=fact_is_unverified(run, one.office, one.right, path))
    facts = {"right": run.names.right(one.right), "office": office, "duty": one.duty}
    if one.due_on is None or one.last_day is None:
        yield say("duty-unknown", **facts)
        return
    days = {"due": day(one.due_on), "last": day(one.last_day), "day": day(one.ended_on or one.due_on)}
    amount = one.amount if one.state == "upcoming" else one.owed[0][1]
    costs = say("duty-costs", amount=in_currency(amount, one.currency)) if amount else say("duty-costs-unknown")
    key = f"duty-{one.state}"
    if one.state in {"upcoming", "due"} and one.plain_until and one.plain_until < one.last_day:
        key, days["plain"] = f"{key}-surcharge", day(one.plain_until)
    right = run.law.rights[one.right]
    part = right.part(one.office, run.day) if one.state == "missed" else None
    is_known = part is None or right.end(part).day is not None
    yield at_the_latest(law(key, costs=costs, amount=amount, **facts, **days), is_known=is_known)


def _of_royalty(run: RunFacts, one: Account) -> Iterator[Sentence]:
    (licensee,), step = one.debtors, run.steps.get(one.reference)
    facts = {"right": run.names.right(one.right), "party": run.names.party(licensee), "licence": one.reference}
    if one.ended_on is not None:
        key = "royalty-stopped-with-right" if one.ended_on == one.right_ended_on else "royalty-stopped"
        yield law(key, day=day(one.ended_on), **facts)
    terms = step.act.royalty if step and isinstance(step.act, License) else None
    if step and isinstance(step.act, License) and terms and terms.after_end and one.right_ended_on:
        kind, files = run.law.rights[one.right].kind, (run.files[code] for code in step.act.territory)
        forbid = [file.code for file in files if (fact := file.legal.fact(AFTER_END, kind)) and not fact.value]
        if forbid:
            yield law("royalty-forbidden", offices=run.names.offices(forbid), **facts)
    debts = [
        say("royalty-to", amount=in_currency(amount, one.currency), party=run.names.party(to), number=amount)
        for to, amount in one.owed
        if amount
    ]
    yield law("royalty-owed", debts=listed(debts), **facts) if debts else law("royalty-settled", **facts)
    if one.after_end:
        key = "royalty-overpaid" if one.after_end == one.overpaid else "royalty-after-end"
        amount = in_currency(one.after_end, one.currency)
        yield law(key, amount=amount, number=one.after_end, day=day(one.right_ended_on or date.min), **facts)
    if one.due_on is not None:
        yield law("royalty-next", day=day(one.due_on), **facts)
