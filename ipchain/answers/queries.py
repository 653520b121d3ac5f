"""What a query or a certificate showed, and whether that was true of the whole ledger at that moment."""

from ipchain.answers.circumstances import during
from ipchain.answers.model import Statement, Tone
from ipchain.answers.owners import owners_of, shares_of
from ipchain.answers.states import fallen_parts, parts_of, state_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.run_law import Change, RunLaw
from ipchain.rights.right import licensees_of
from ipchain.scenario.sections.steps import Certify, Query, Step, Verify
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    join_clauses,
    join_with_and,
    legal_clause,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import CertificateIssued


def line_of(run: RunFacts, step: Step) -> tuple[Sentence, Tone] | None:
    """None for any other step, and for one that got no answer."""
    run, act, outcome = run.ledger_of(step), step.act, run.outcome(step.id)
    if isinstance(act, Verify) and outcome in {"valid", "outdated"}:
        return _of_check(run, step, act)
    if not isinstance(act, Query | Certify) or (shown := _shown(run, step)) is None:
        return None
    on, right = run.results[step.id].decided_on or run.day, shown.after
    said = legal_clause(
        "asked-issued" if isinstance(act, Certify) else "asked-owner", owners=owners_of(run, right.title.owners())
    )
    if isinstance(act, Query):
        states: dict[str, list[str]] = {}
        for part in right.parts_on(on):
            states.setdefault(part.state.value, []).append(part.office)
        clauses = [
            legal_clause("asked-state", state=state, offices=run.names.offices(some)) for state, some in states.items()
        ]
        parties = [run.names.party(party) for party in licensees_of(right, on)]
        said = join_clauses(
            (said, *clauses, legal_clause("asked-licensees", parties=join_with_and(parties)) if parties else None)
        )
    behind = _behind(run, step, shown)
    return (join_clauses((said, behind)), "doubt") if behind else (said, "done")


def of_query(run: RunFacts, step: Step) -> Statement | None:
    """The answer to one of these steps, with the fault that its office was under."""
    line, result, office = line_of(run, step), run.results[step.id], getattr(step.act, "at_office", None)
    if line is None or office is None:
        return None
    about = run.steps[step.act.certificate_of] if isinstance(step.act, Verify) else step
    facts = {"office": run.names.office(office), "right": run.names.right(about.right), "step": step.id}
    if isinstance(step.act, Verify) and isinstance(about.act, Certify) and about.act.goods and about.act.to:
        party = run.names.party(about.act.to)
        first = answer_clause("reply-verify-goods", reply=line[0], party=party, goods=about.act.goods, **facts)
    else:
        first = answer_clause(f"reply-{step.verb}", reply=line[0], **facts)
    if circumstance := during(run, result.decided_us or 0, office, is_named=isinstance(step.act, Query)):
        first = answer_clause("with-circumstance", circumstance=circumstance, clause=first)
    more = _earlier_end(run, about) if result.reason == "right-ended" else None
    if more is None and line[1] == "doubt":
        more = state_of(run, about.right, fallen_parts(run, about.right))
    return Statement("right", first, more, f"StepDecided {step.id}; BlockCommitted", step.id, result.decided_us)


def source_of(run: RunFacts, step: Step) -> Sentence | None:
    """From which copy a query was answered, and under which fault."""
    result = run.results[step.id]
    if not isinstance(step.act, Query) or result.outcome != "answered":
        return None
    said = question_clause("from-latest" if step.act.latest else "from-own-copy", office=run.names.office(step.office))
    circumstance = during(run, result.decided_us or 0, step.office, is_named=True)
    return answer_clause("with-circumstance", circumstance=circumstance, clause=said) if circumstance else said


def shown_as_data(run: RunFacts, step: Step) -> dict[str, object] | None:
    """The owners, the states by office and the licensees that a query was told."""
    shown, on = _shown(run.ledger_of(step), step), run.results[step.id].decided_on or run.day
    if shown is None:
        return None
    return {
        "owners": shares_of(shown.after.title.owners()),
        "states": {part.office: part.state.value for part in shown.after.parts_on(on)},
        "licensees": list(licensees_of(shown.after, on)),
    }


def _earlier_end(run: RunFacts, issue: Step) -> Sentence | None:
    """That the end of a certified right counts from a day before the register showed it."""
    for part in parts_of(run, issue.right):
        if part.office == issue.office and not part.is_live:
            since = run.law.rights[issue.right].for_part(part).ended_on(part)
            if since < part.stays[-1].since:
                facts = {"right": run.names.right(issue.right), "office": run.names.office(part.office)}
                return legal_clause("asked-retroactive", day=format_date(since), **facts)
    return None


def _copy(run: RunFacts, step: Step) -> RunLaw:
    return run.copy_at(run.results[step.id].decided_us or 0)


def _shown(run: RunFacts, step: Step) -> Change | None:
    """The newest change of the right that the office had."""
    if run.outcome(step.id) == "answered":
        history = _copy(run, step).history(step.right, run.heights[step.id].own)
        return history[-1] if history else None
    issued = next((event for _, event in run.events(CertificateIssued) if event.step == step.id), None)
    history = _copy(run, step).history(step.right, issued.height) if issued else ()
    return next((one for one in history if issued and one.entry.entry == issued.entry), None)


def _behind(run: RunFacts, step: Step, shown: Change) -> Sentence | None:
    """What the office lacked of the entries that were final when it was asked."""
    heights = run.heights[step.id]
    history = _copy(run, step).history(step.right, heights.when_asked)
    lacking = [one for one in history if one.entry.height > heights.own]
    if not lacking:
        return None
    said = legal_clause("asked-behind", office=run.names.office(getattr(step.act, "at_office", "")), count=len(lacking))
    on, newest = run.results[step.id].decided_on or run.day, history[-1].after
    lived = {part.office for part in shown.after.live_parts(on)}
    if ended := [part.office for part in newest.parts_on(on) if part.office in lived and not part.is_live]:
        said = legal_clause("asked-had-ended", clause=said, offices=run.names.offices(ended))
    owners = newest.title.owners()
    if owners == shown.after.title.owners():
        return said
    return legal_clause("asked-other-owner", clause=said, owners=owners_of(run, owners))


def _of_check(run: RunFacts, step: Step, act: Verify) -> tuple[Sentence, Tone]:
    issue = run.steps[act.certificate_of]
    certified, on = _shown(run, issue), run.results[step.id].decided_on or run.day
    if certified is None or not isinstance(issue.act, Certify):
        return legal_clause("asked-genuine"), "done"
    heights = run.heights[step.id]
    outdated = _copy(run, step).outdated(certified, issue.act.at_office, max(heights.when_asked, heights.own), on)
    if outdated is not None:
        said = legal_clause(
            "asked-outdated", day=format_date(outdated[1]), why=answer_clause(f"outdated-{outdated[0]}")
        )
        is_unaware = run.outcome(step.id) == "valid"
        return join_clauses(
            (said, answer_clause("line-unaware", office=run.names.office(act.at_office)))
        ) if is_unaware else said, "doubt"
    # Another ledger may have changed the right without telling this one.
    return legal_clause("asked-true" if certified.after.title_place == "here" else "asked-genuine"), "done"
