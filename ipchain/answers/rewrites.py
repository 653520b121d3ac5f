"""Tells of final entries that no office has any more, and of who notices that: a witness, or a certificate's holder."""

from collections.abc import Iterator

from ipchain.answers.model import Reply, Statement
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.interop.certificate import OTHER_LEDGER
from ipchain.metrics.witness import Miss
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step, Verify
from ipchain.sentences.clauses import answer_clause, join_with_and, question_clause, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.trace import CertificateIssued


def of_rewrite(run: RunFacts) -> Statement | None:
    """When the offices of one ledger lost final entries, and which. A refounding tells of its own losses."""
    if not run.taken_back or run.held.refoundings:
        return None
    at = min(run.taken_back.values())
    steps = [step for step in run.steps.values() if step.right and taken_back_at(run, step) is not None]
    acts = answer_clause("rewritten-acts", acts=join_with_and(map(run.names.act, steps))) if steps else None
    first = answer_clause("rewritten", at=round_duration(at), count=len(run.taken_back))
    return Statement("break", first, acts, "BlockCommitted and OfficeStarted of all offices", at_us=at)


def taken_back_at(run: RunFacts, step: Step) -> int | None:
    """Since when no office has the step's entry; None if one has, or if it was never entered."""
    request = run.requests.get(step.id)
    return run.ledger_of(step).taken_back.get(request.entry.entry) if request and request.entry else None


def certified_against(run: RunFacts, step: Step) -> str | None:
    """For a step `verify`: the block of a true certificate that the office's ledger lacks. Else None.

    The trace says `invalid` if the office has another block there, and `valid` if its ledger is shorter.
    """
    run, result = run.ledger_of(step), run.results[step.id]
    is_other = result.reason == OTHER_LEDGER
    if not isinstance(step.act, Verify) or not (is_other or result.outcome in {"valid", "outdated"}):
        return None
    issued = next((one for _, one in run.events(CertificateIssued) if one.step == step.act.certificate_of), None)
    if issued is None or not (is_other or issued.entry in run.taken_back):
        return None
    block = run.history.block_of.get(issued.entry, "")
    is_gone = block in run.history.taken_back and run.history.taken_back[block] <= (result.decided_us or 0)
    # A dishonest issuer may have certified an entry that had no effect.
    is_true = not is_other or issued.office not in run.liars or run.entries[issued.entry][1].outcome != "refused"
    return block if is_true and (is_gone or is_other) else None


def noticed(run: RunFacts, question: Question) -> Reply:
    """The value is who notices first, witness or certificate; no if nobody does; stands while an office has it."""
    step, request = run.steps[question.of], run.requests.get(question.of)
    asked, ledger = question_clause("noticed", act=run.names.act(step)), run.ledger_of(step)
    if request is None or request.entry is None or request.entry.entry not in ledger.history.block_of:
        # Ballots, and steps that cross a link, have no single entry on this ledger.
        has_none = step.verb != "vote" and run.outcome(step.id) in {"", "refused"}
        value, key = (None, "not-entered") if has_none else ("unknown", "unknown")
        return Reply(asked, value, question_clause(key), (), (step.id,))
    history, gone = ledger.history, taken_back_at(run, step)
    own = history.block_of[request.entry.entry]
    blocks = {own, *(block for block, at in history.taken_back.items() if at == gone)}
    found = [
        (miss.at, "witness", _missed(run, miss), step.id) for block, miss in history.missed.items() if block in blocks
    ][:1]
    for one in ledger.steps.values():
        if one.verb == "verify" and certified_against(run, one) in blocks:
            at = run.results[one.id].decided_us or 0
            said = question_clause("certificate-missed", at=round_duration(at), office=run.names.office(one.office))
            found.append((at, "certificate", said, one.id))
    found.sort(key=lambda one: one[0])
    because = (*(said for _, _, said, _ in found), *_looks(ledger, own, gone))
    steps = tuple(dict.fromkeys((step.id, *(name for *_, name in found))))
    if not found:
        value, key = ("stands", "noticed-stands") if gone is None else ("no", "noticed-no")
        return Reply(asked, value, question_clause(key), because, steps)
    at, who = found[0][:2]
    when = (
        question_clause("noticed-at", at=round_duration(at))
        if gone is None
        else question_clause("noticed-after", took=round_duration(max(0, at - gone)))
    )
    return Reply(asked, who, question_clause(f"noticed-{who}", when=when), because, steps)


def witness_remarks(run: RunFacts) -> Iterator[Sentence]:
    """What the witness of one ledger does, and its first alarm."""
    if witness := run.scenario.witness:
        yield answer_clause("witness", offices=run.names.offices(witness.reads), every=witness.every_us)
        yield from (_missed(run, miss) for miss in [*run.history.missed.values()][:1])


def _missed(run: RunFacts, miss: Miss) -> Sentence:
    return question_clause("witness-missed", at=round_duration(miss.at), office=run.names.office(miss.office))


def _looks(ledger: RunFacts, block: str, gone: int | None) -> Iterator[Sentence]:
    """Whether a fingerprint ever covered the block."""
    history, witness = ledger.history, ledger.scenario.witness
    if witness is None:
        yield question_clause("witness-none")
    elif block in history.seen:
        yield question_clause("witness-saw", at=round_duration(history.seen[block]), every=witness.every_us)
    else:
        stood = round_duration((ledger.end_us if gone is None else gone) - history.blocks[block][0])
        yield question_clause("witness-never-saw", every=witness.every_us, stood=stood)
