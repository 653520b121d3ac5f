"""Tells what became of the rights that steps name: refusals, priority, opposition, secrets."""

from collections.abc import Iterator

from ipchain.answers.deposits import of_deposit
from ipchain.answers.faults import asked_while
from ipchain.answers.grounds import ground_of, grounds_at, grounds_of, is_period, why
from ipchain.answers.model import Statement
from ipchain.answers.unverified import refusal_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.ledger.transaction import transaction_of
from ipchain.metrics.priority import PriorityClaim
from ipchain.names import OfficeId
from ipchain.rights.actions import Answer, decode_action
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.rights.right import Right
from ipchain.scenario.sections.steps import Disclose, Extend, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, join_with_and, legal_clause, reason
from ipchain.sentences.sentence import Sentence
from ipchain.trace import EntryExecuted, LifeShown


def has_ended(state: str) -> bool:
    """True for a state in which a right is refused, cancelled or otherwise over."""
    return bool(state) and PHASE[State(state)] is Phase.ENDED


def of_late_refusals(run: RunFacts, step: Step) -> Sentence | None:
    """The offices whose refusal of an extension came after their time, and the rule that sets it."""
    late = [entry.register for entry in _answers(run, step) if entry.reason == "refusal-too-late"]
    if not late:
        return None
    said = answer_clause(
        "refusal-late", right=run.names.right(step.right), offices=run.names.offices(late), count=len(late)
    )
    return join_clauses(
        (said, *(ground_of(run, one) for office, one in grounds_of(run, step).items() if office == late[0]))
    )


def _answers(run: RunFacts, step: Step) -> Iterator[EntryExecuted]:
    """The entries with which the designated offices answered an extension, before they were designated again."""
    if not isinstance(step.act, Extend):
        return
    awaited: set[str] = set()
    for entry in run.entries_by_right.get(step.right, ()):
        if entry.reference == step.id:
            awaited = set(step.act.to)
        elif entry.verb == "answer" and entry.register in awaited:
            awaited.remove(entry.register)
            yield entry


def _reason_of(answer: EntryExecuted) -> str:
    """Why an office declined. Only an earlier mark turns an acceptance into a refusal."""
    content = transaction_of(answer.body)
    act = decode_action(content.kind, content.payload)
    return answer.reason or (act.reason if isinstance(act, Answer) and not act.accept else "earlier-mark")


def refusers(run: RunFacts, step: Step) -> dict[OfficeId, str]:
    """The offices that refused a step or their part of an extension, each with the code of its reason."""
    result = run.results[step.id]
    abroad = {one.sent.to_office: one.reason for one in run.journeys if one.reason and one.step == step.id}
    if step.verb == "extend" and result.by_office:
        codes = {row.office: dict(row.facts).get("refusal") for row in run.effects.get(step.id, ())} | abroad
        # The effects show only the newest designation of an office.
        said = {entry.register: _reason_of(entry) for entry in _answers(run, step)}
        declined = (office for office, word in result.by_office if word != "accepted")
        return {office: codes.get(office) or said.get(office) or result.reason or "refused" for office in declined}
    if result.reason in abroad.values():
        return abroad
    return {step.act.at_office: result.reason} if hasattr(step.act, "at_office") else {}


def refusal(run: RunFacts, step: Step) -> Sentence:
    """Who refused a step, or a part of it, and why."""
    act, codes = asked_while(run, step.id), refusers(run, step)
    if not codes:
        return answer_clause("step-refused", act=act, reason=reason(run.results[step.id].reason, step.verb))
    offices = join_with_and(
        run.names.marked(one, unverified=refusal_is_unverified(run, step, one, codes[one])) for one in codes
    )
    told = {code: why(code, step.verb, grounds_at(run, step, office, code)) for office, code in codes.items()}
    reasons = join_clauses(told.values())
    return answer_clause("step-refused-at", act=act, offices=offices, reason=reasons)


def grounds_of_refusal(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """The rule of each office that refused a step, or its part of it."""
    for office, code in refusers(run, step).items() if run.outcome(step.id) in {"refused", "partly"} else ():
        if grounds := grounds_at(run, step, office, code):
            yield ground_of(run, grounds, is_of_act=is_period(grounds, code))


def days_of_claim(run: RunFacts, claim: PriorityClaim) -> Sentence:
    """The last day for a claim of priority, when it was handed in, and how the ledger dates it."""
    days = {
        "last": format_date(claim.last_day),
        "asked": format_date(claim.asked_on),
        "judged": format_date(claim.judged_on),
    }
    return legal_clause("law-priority", right=run.names.right(claim.right), **days)


def why_lost(run: RunFacts, right: Right) -> Sentence | None:
    """Why the claim of a filing failed, unless its days tell that."""
    lost = right.basis.lost if right.basis else ""
    is_late = any(claim.right == right.id and not claim.taken for claim in run.claims)
    return (
        legal_clause("priority-failed", right=run.names.right(right.id), reason=reason(lost))
        if lost and not is_late
        else None
    )


def lives(run: RunFacts, right: str) -> list[LifeShown]:
    """The right in each register that has a territory; at the International Bureau only if it is nowhere else."""
    shown = run.law.lives(right)
    return [one for one in shown if one.office != INTERNATIONAL_BUREAU] or shown


def when_opposed(run: RunFacts, right: str) -> Sentence:
    """Whether opposition comes before or after registration at each office."""
    modes: dict[str, list[Sentence]] = {}
    for life in lives(run, right):
        modes.setdefault(life.mode, []).append(
            run.names.marked(life.office, unverified=life.confidence == "unverified")
        )
    order = (mode for mode in ("pre", "post", "none") if mode in modes)
    return legal_clause(
        "law-opposition",
        modes=tuple(legal_clause(f"oppose-{mode}", offices=join_with_and(modes[mode])) for mode in order),
    )


def of_secret(run: RunFacts, step: Step) -> Statement | None:
    """Who holds an entry with a confidential text, who can read the text, and to whom it was shown."""
    if step.is_deposit:
        return of_deposit(run, step)
    tried = run.tried.get(step.id)
    if not tried:
        return None
    readers = [event.office for event in tried if event.came_of_it == "read"]
    key = "secret-unread" if not readers else "secret-open" if len(readers) == len(tried) else "secret"
    first = answer_clause(
        key, act=run.names.act(step), count=len(tried), total=len(run.profiles), readers=run.names.offices(readers)
    )
    shown = [
        answer_clause("secret-shown", office=run.names.office(one.act.at_office), offices=run.names.offices(one.act.to))
        for one in run.scenario.steps
        if isinstance(one.act, Disclose) and one.act.contents_of == step.id and run.outcome(one.id) == "valid"
    ]
    at = run.results[step.id].decided_us
    return Statement(
        "secret", first, join_clauses(shown[:2]) if shown else None, f"ContentsTried {step.id}", step.id, at
    )


def identical_marks(run: RunFacts) -> Iterator[Sentence]:
    """Marks of two owners with the same words and a common class at one office: a clause for each office."""
    for office in run.profiles:
        here = [pair for pair in run.identical_marks if pair.office == office]
        if not here:
            continue
        pair = here[0]
        facts = {"words": " ".join(pair.words.split()), "later": pair.later, "earlier": pair.earlier}
        said = answer_clause(
            "identical", office=run.names.office(office), classes=pair.classes, count=len(pair.classes), **facts
        )
        yield join_clauses((said, answer_clause("identical-more", count=len(here) - 1) if here[1:] else None))
