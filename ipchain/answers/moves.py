"""What the answer says of steps that go to another ledger, of titles that move, and of links that were lied to."""

from collections.abc import Iterator

from ipchain.answers.failures import breaks
from ipchain.answers.following import of_decision
from ipchain.answers.model import Statement
from ipchain.answers.standstill import remarks_on_standstills
from ipchain.answers.unverified import refusal_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.packets import Journey
from ipchain.names import Micros
from ipchain.rights.acts import kind_of
from ipchain.scenario.parts import offices_abroad
from ipchain.scenario.sections.steps import Move, Recognise, Step
from ipchain.sentences.clauses import answer_clause, join_with_and, reason, round_duration
from ipchain.sentences.sentence import Section, Sentence
from ipchain.trace import OnLedger, PacketSettled, PacketTaken, ProofCarried, ProofRefused

_TWO_TITLES = frozenset({"one-title.lock", "one-title.released", "one-title.false", "one-title.two"})
_FALSE_LISTS = frozenset({"too-few-keys", "former-keys", "non-members"})


def of_crossing(run: RunFacts, step: Step) -> Statement:
    """What became of a step that goes to another ledger."""
    act, journeys = step.act, [one for one in run.journeys if one.step == step.id]
    if isinstance(act, Recognise) and act.decision_of:
        return of_decision(run, step)
    if isinstance(act, Move) and journeys:
        return _of_move(run, step, journeys[0])
    source = run.steps[act.entry_of] if isinstance(act, Recognise) else step
    what = {"act": run.names.act(source), "ledger": source.ledger}
    abroad = offices_abroad(step, run.scenario)
    decided = run.results[step.id]
    due, at = decided.due_us, decided.decided_us
    refused = next((one for one in journeys if one.reason), None)
    if due is None:
        first = answer_clause("link-never-due", offices=run.names.offices(abroad), **what)
    elif at is None:
        waited = round_duration(run.end_us - due)
        first = answer_clause("link-waiting", offices=run.names.offices(abroad), waited=waited, **what)
    elif refused is not None and refused.reason == "too-late":
        first = answer_clause("link-late", office=run.names.office(refused.sent.to_office), **what)
    elif refused is not None:
        office = refused.sent.to_office
        marked = run.names.marked(office, unverified=refusal_is_unverified(run, source, office, refused.reason))
        first = answer_clause("link-refused", office=marked, reason=reason(refused.reason), **what)
    elif not journeys:
        cause = run.results[source.id] if run.outcome(source.id) == "refused" else decided
        first = answer_clause("link-not-sent", reason=reason(cause.reason), **what)
    else:
        offices = run.names.offices(one.sent.to_office for one in journeys)
        first = answer_clause("link-entered", offices=offices, took=round_duration(at - due), **what)
    return Statement("crossing", first, None, f"OnLedger and StepDecided of {step.id}", step.id, at)


def _of_move(run: RunFacts, step: Step, one: Journey) -> Statement:
    """Where the title of a move that was sent is, and how long nobody could deal in it."""
    link = next(link for link in run.scenario.links if link.id == one.sent.link)
    office, took = one.sent.to_office, round_duration((one.arrived_at or run.end_us) - one.sent_at)
    facts = {
        "right": run.names.right(one.sent.right),
        "sender": one.sender,
        "office": run.names.office(office),
        "took": took,
    }
    more: Sentence | None = answer_clause("move-no-dealing")
    if one.arrived_at is None:
        first, more = answer_clause("move-on-its-way", **facts), answer_clause("move-waits")
    elif one.has_effect:
        first = answer_clause("move-arrived", receiver=link.peer_of(one.sender), **facts)
        heard = round_duration((one.settled_at or run.end_us) - one.sent_at)
        more = answer_clause("move-unheard" if one.settled_at is None else "move-heard", sender=one.sender, took=heard)
    elif one.settled_as == "released":
        first = answer_clause("move-released", **facts)
    elif (cause := run.results[step.id].reason if run.outcome(step.id) else one.settled_as) == "too-late":
        first = answer_clause("move-lapsed" if link.proof == "hash-lock" else "move-late", **facts)
    else:
        facts["office"] = run.names.marked(office, unverified=refusal_is_unverified(run, step, office, cause))
        first = answer_clause("move-refused", reason=reason(cause), **facts)
    return Statement("crossing", first, more, f"OnLedger of {step.id}", step.id, one.arrived_at)


def lies_entered(run: RunFacts) -> Iterator[tuple[Micros, str, PacketTaken | PacketSettled]]:
    """The false lists that were believed, each with its moment and ledger."""
    lies = {(one.ledger, one.reference) for _, one in run.events(ProofCarried) if one.how == "second-story"}
    for at, event in run.events(OnLedger) if lies else ():
        if isinstance(event.seen, PacketTaken | PacketSettled) and (event.ledger, event.seen.reference) in lies:
            yield at, event.ledger, event.seen


def dealings_in_transit(run: RunFacts) -> Iterator[Sentence]:
    """The dealings that other ledgers entered while a title was on its way."""
    for one in (one for one in run.journeys if one.sent.kind == "title"):
        entered = [
            step
            for step in run.steps.values()
            if step.right == one.sent.right and kind_of(step.verb).is_dealing and run.outcome(step.id) == "final"
            if one.sent_at < (run.results[step.id].decided_us or 0) < (one.arrived_at or run.end_us + 1)
        ]
        if entered:
            acts = join_with_and(map(run.names.act, entered))
            yield answer_clause(
                "move-dealt-meanwhile", right=run.names.right(one.sent.right), sender=one.sender, acts=acts
            )


def titles_in_transit(run: RunFacts) -> Iterator[Sentence]:
    """The titles that are still on their way at the end."""
    for one in run.journeys:
        if one.sent.kind == "title" and one.arrived_at is None and one.step in run.steps:
            yield _of_move(run, run.steps[one.step], one).first


def of_two_titles(run: RunFacts, broken: Statement) -> Statement:
    """The break in plain words, if it is a second title that a hash lock, a release or a lie has made."""
    for guarantee, verdict in breaks(run):
        found = verdict.observed
        if guarantee == "one-title" and isinstance(found, Sentence) and found.key in _TWO_TITLES:
            lie = next((one for one in lies_entered(run) if one[0] == verdict.first_bad_at), None)
            if lie is None and found.key == "one-title.two":
                continue
            right = run.names.right(str(found.facts["right"]))
            at = round_duration(verdict.first_bad_at or 0)
            how = Section(found.section)(found.key, **{**found.facts, "right": right, "at": at})
            if lie is not None:
                how = answer_clause(
                    "move-lied", at=round_duration(lie[0]), ledger=lie[1], offices=run.names.offices(lie[2].signers)
                )
            first = answer_clause("move-doubled", right=right)
            return Statement("break", first, how, f"the evidence of the check {verdict.id}", at_us=verdict.first_bad_at)
    return broken


def remarks_on_links(run: RunFacts) -> Iterator[Sentence]:
    """What a reader must know although the register may be whole."""
    links = {link.id: link for link in run.scenario.links}
    if released := [one for one in run.journeys if one.settled_as == "released" and one.sent.kind == "title"]:
        first = released[0]
        receiver = links[first.sent.link].peer_of(first.sender)
        yield answer_clause(
            "move-danger", right=run.names.right(first.sent.right), receiver=receiver, count=len(released)
        )
    false = {(one.ledger, one.reference) for _, one in run.events(ProofCarried) if one.how in _FALSE_LISTS}
    refused = sum(
        type(one.seen) is ProofRefused and (one.ledger, one.seen.reference) in false for _, one in run.events(OnLedger)
    )
    if gaps := [one for one in run.journeys if one.is_legal_gap]:
        yield answer_clause("link-gap", count=len(gaps), offices=run.names.offices(one.sent.to_office for one in gaps))
    yield from remarks_on_standstills(run)
    if refused:
        yield answer_clause("false-lists-refused", count=refused)
