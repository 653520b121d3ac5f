"""Says where a step's period rests on a fact that the office's file lacks."""

from collections.abc import Iterator

from ipchain.answers.rights import refusers
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import OfficeId
from ipchain.rights import clauses
from ipchain.rights.calendar import day_before
from ipchain.rights.right import Right
from ipchain.scenario.data.offices import known_codes, load_profile
from ipchain.scenario.sections.steps import Extend, Register, Step
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence


def period_remarks(run: RunFacts) -> Iterator[Sentence]:
    """One clause for each office and missing fact, with the steps that it may have decided.

    The offices without a file share one.
    """
    if unknown := [code for code, office in run.files.items() if not office.legal.is_known]:
        yield answer_clause("offices-of-unknown-law", offices=run.names.offices(unknown))
    unkept = (step.act for step in run.steps.values() if run.results[step.id].reason == "kind-not-kept")
    for kind in dict.fromkeys(act.kind for act in unkept if isinstance(act, Register)):
        codes = tuple(code for code in known_codes() if kind in load_profile(code).legal.protection)
        yield answer_clause("kind-elsewhere", kind=kind.value, codes=codes, count=len(codes))
    found: dict[tuple[OfficeId, str], list[Sentence]] = {}
    for step in run.steps.values():
        if (right := run.law.rights.get(step.right)) is not None and run.outcome(step.id):
            for office, path in dict.fromkeys(_facts_read(run, step, right)):
                legal = run.profiles[office].legal
                is_stated = (
                    legal.madrid.refusal_months if path == "madrid.refusal_months" else legal.fact(path, right.kind)
                )
                if legal.has(clauses.LAST_DAY_COUNTS) and legal.is_known and not is_stated:
                    found.setdefault((office, path.rpartition(".")[2]), []).append(run.names.act(step))
    for (office, key), acts in found.items():
        yield answer_clause(
            "fact-missing",
            office=run.names.office(office),
            point=answer_clause(f"point-{key}"),
            acts=join_with_and(dict.fromkeys(acts)),
        )


def _facts_read(run: RunFacts, step: Step, right: Right) -> Iterator[tuple[OfficeId, str]]:
    result, office = run.results[step.id], OfficeId(getattr(step.act, "at_office", ""))
    if office not in run.profiles:
        return
    if step.verb == "renew" and result.outcome == "final" and not _was_in_grace(run, step):
        yield office, "registers.KIND.protection.renewal_opens"
    part = right.part(office, run.day)
    if part is not None and part.expires_on is not None and result.decided_on == day_before(part.expires_on):
        yield office, "registers.KIND.protection.ends"
    if isinstance(step.act, Extend):
        late = (
            step.act.to
            if result.reason == "route-closed"
            else [one for one, code in refusers(run, step).items() if code == "route-closed"]
        )
        if right.international is None:
            yield from ((one, "pct.national_phase") for one in late if one in run.profiles)
        for one in right.parts_on(run.day):
            # A part that silence brought about was never open to opposition.
            is_tacit = one.route and one.opposable_until == one.stays[0].since
            if is_tacit and one.office in step.act.to and one.office in run.profiles:
                yield one.office, f"{one.route}.refusal_months"


def _was_in_grace(run: RunFacts, step: Step) -> bool:
    request = run.requests.get(step.id)
    return request is not None and request.entry is not None and request.entry.status_before == "in-grace"
