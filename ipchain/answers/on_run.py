"""Answers the six questions on what happened: to a step, a text, a motion, a guarantee and a figure."""

from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from typing import Final

from ipchain.answers import (
    deadlines,
    deposits,
    duties,
    failures,
    faults,
    following,
    members,
    moves,
    queries,
    rewrites,
    rights,
    settings,
    states,
    window,
)
from ipchain.answers.circumstances import circumstance_of
from ipchain.answers.figures import figure_in, limit_of
from ipchain.answers.grounds import grounds_at, why
from ipchain.answers.imports import import_clauses
from ipchain.answers.model import Reply, Statement
from ipchain.answers.steps import line_of
from ipchain.answers.unverified import refusal_is_unverified
from ipchain.checkers.guarantees import when_of
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.game import blocking_game
from ipchain.scenario.completing.captions import purpose_of
from ipchain.scenario.completing.requirements import figure_of
from ipchain.scenario.parts import offices_abroad
from ipchain.scenario.sections.expectations import ANY_GUARANTEE, Always, Expectation, Limit
from ipchain.scenario.sections.metric_words import ANY_METRIC, REGISTRY_METRICS
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Disclose, Propose, Prove, Recognise, Step, Verify, Vote
from ipchain.scenario.sections.witness import TIME_TO_WITNESSED
from ipchain.sentences.amounts import Amount
from ipchain.sentences.clauses import (
    answer_clause,
    as_clause,
    join_clauses,
    make_literal_clause,
    question_clause,
    reason,
    round_duration,
)
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Count, Sentence

_FAILED: Final = frozenset({"refused", "invalid", "outdated"})
_SHARES: Final = {"median": 50, "p50": 50, "p90": 90, "p95": 95, "p99": 99}


# ---- how a step ended ------------------------------------------------------------------------------


def outcome(run: RunFacts, question: Question) -> Reply:
    """The value is yes, no, in-part, waits, outdated or lost; what a query showed; the parts of a deal."""
    if question.deal:
        return _of_deal(run, question.deal)
    step, result = run.steps[question.step], run.results[question.step]
    asked, line = _question_on(run, step), queries.line_of(run, step)
    because, steps = tuple(filter(None, _grounds(run, step))), (step.id,)
    if not result.outcome:
        said = question_clause("never-due" if result.due_us is None else "waits")
        return Reply(asked, None if result.due_us is None else "waits", said, because, steps)
    if step.verb == "query" and line:
        return Reply(asked, queries.shown_as_data(run, step), line[0], because, steps)
    if rewrites.certified_against(run, step):
        value = "no" if result.outcome == "invalid" else "outdated"
        return Reply(
            asked,
            value,
            question_clause(f"evidence-{value}"),
            (question_clause("evidence", office=run.names.office(step.office)),),
            steps,
        )
    if result.outcome in _FAILED:
        value, said = (
            "no",
            question_clause("no-answer" if step.verb == "query" else "no-because", why=_why_not(run, step)),
        )
    elif result.outcome == "partly":
        accepted = [office for office, word in result.by_office if word == "accepted"]
        value, said = "in-part", question_clause("in-part", offices=run.names.offices(accepted))
    elif step.id in run.lost:
        value, said = "lost", question_clause("yes-but-lost")
    elif rewrites.taken_back_at(run, step) is not None:
        value, said = "lost", question_clause("yes-but-taken-back")
    elif line and line[1] == "doubt":
        value, said = "outdated", question_clause("yes-but-outdated")
    else:
        waited = (result.decided_us or 0) - (result.due_us or 0)
        value, said = (
            "yes",
            question_clause("yes-after", waited=round_duration(waited)) if waited > 0 else question_clause("yes"),
        )
    return Reply(asked, value, said, because, steps)


def _question_on(run: RunFacts, step: Step) -> Sentence:
    names, act = run.names, step.act
    abroad = offices_abroad(step, run.scenario) if run.parts and step.verb in {"recognise", "move"} else ()
    offices = abroad or getattr(act, "to", ()) if step.verb in {"recognise", "move", "extend", "disclose"} else ()
    facts = {"office": names.offices(offices or (step.office,)), "act": names.act(step)}
    match act:
        case Verify():
            return question_clause("did-verify", right=names.right(run.steps[act.certificate_of].right), **facts)
        case Prove() | Disclose():
            return question_clause(f"did-{step.verb}", contents=act.contents_of, **facts)
        case Recognise() if act.decision_of:
            return question_clause("did-follow", purpose=_purpose(run, act.decision_of), **facts)
        case _ if not offices and not step.office:
            return question_clause("did-happen", **facts)
        case _:
            key = (
                f"did-{step.verb}"
                if f"did-{step.verb}" in question_clause
                else "did-thief"
                if step.by_thief
                else "did-enter"
            )
            return question_clause(key, right=names.right(step.right), **facts)


def _why_not(run: RunFacts, step: Step) -> Sentence:
    result, refusers = run.results[step.id], rights.refusers(run, step)
    if not refusers or not result.reason:
        return reason(result.reason or result.outcome, step.verb)
    said = join_clauses(
        dict.fromkeys(why(code, step.verb, grounds_at(run, step, one, code)) for one, code in refusers.items())
    )
    is_unverified = any(refusal_is_unverified(run, step, *refuser) for refuser in refusers.items())
    return answer_clause("unverified", what=said) if is_unverified else said


def _grounds(run: RunFacts, step: Step) -> Iterator[Sentence | None]:
    ledger, request = run.ledger_of(step), run.requests.get(step.id)
    if step.id in run.crossed:
        yield window.crossing_of(run, run.crossed[step.id])
    yield from (rights.days_of_claim(run, claim) for claim in run.claims if claim.reference == step.id)
    yield states.consent_lacking(run, step)
    told = (
        settings.of_setting(run, step)
        or deposits.of_step(run, step)
        or (queries.of_query(run, step) if step.verb != "query" else None)
        or members.of_new_key(ledger, step)
        or (moves.of_crossing(run, step) if run.parts and offices_abroad(step, run.scenario) else None)
        or (members.of_motion(ledger, run.steps[step.act.proposal]) if isinstance(step.act, Vote) else None)
    )
    yield from _clauses(told)
    yield from rights.grounds_of_refusal(run, step)
    yield queries.source_of(run, step)
    yield rights.of_late_refusals(run, step)
    yield from deadlines.earlier_receipts(run, step.right) if step.received_on else ()
    line, tone = line_of(run, step)
    if told is None and run.outcome(step.id) not in {"", "refused", "partly"}:
        yield question_clause("became", act=run.names.act(step), line=line) if tone == "doubt" and request else None
        yield faults.wait_of(run, request) if request else None
        stands = rewrites.taken_back_at(run, step) is None
        yield question_clause("in-block", height=request.entry.height) if request and request.entry and stands else None


def _clauses(told: Statement | None) -> tuple[Sentence, ...]:
    return () if told is None else tuple(filter(None, (told.first, told.more)))


def _of_deal(run: RunFacts, deal: str) -> Reply:
    steps = [step for step in run.steps.values() if step.deal == deal]
    done = [step for step in steps if run.outcome(step.id) == "final"]
    refused = [step for step in steps if run.outcome(step.id) == "refused"]
    key = "deal-whole" if done == steps else "deal-waits" if not refused else "deal-part" if done else "deal-none"
    said = question_clause(
        key, count=len(done), total=len(steps), offices=run.names.offices(step.office for step in done)
    )
    because = (
        clause for step in refused for clause in (rights.refusal(run, step), *rights.grounds_of_refusal(run, step))
    )
    value = {"entered": len(done), "of": len(steps)}
    return Reply(question_clause("deal", deal=deal), value, said, tuple(because), tuple(step.id for step in steps))


# ---- who can read a text ---------------------------------------------------------------------------


def confidential(run: RunFacts, question: Question) -> Reply:
    """The value lists the running offices that can read the text at the end."""
    step, tried = run.steps[question.of], run.tried.get(question.of)
    asked = (
        question_clause("readers-of-deposit", contents=step.id)
        if step.is_deposit
        else question_clause("readers", act=run.names.act(step))
    )
    if run.outcome(step.id) == "refused":
        return Reply(asked, None, question_clause("not-entered"), (rights.refusal(run, step),), (step.id,))
    if not tried:
        return Reply(asked, "unknown", question_clause("unknown"))
    readers = list(dict.fromkeys(one.office for one in tried if one.came_of_it == "read"))
    silent = [office for office in run.ledger_of(step).profiles if office not in {one.office for one in tried}]
    said = run.names.offices(readers) if readers else question_clause("no-reader")
    said = join_clauses((said, question_clause("where-unknown", offices=run.names.offices(silent)) if silent else None))
    about = (one.id for one in run.steps.values() if getattr(one.act, "contents_of", "") == step.id)
    return Reply(asked, sorted(readers), said, _clauses(rights.of_secret(run, step)), (step.id, *about))


# ---- motions ---------------------------------------------------------------------------------------


def decision(run: RunFacts, question: Question) -> Reply:
    """The value is adopted, rejected, lapsed or open."""
    step = run.steps[question.proposal]
    asked, ledger = question_clause("decision", motion=_motion(run, step)), run.ledger_of(step)
    if (motion := ledger.motions.get(step.id)) is None:
        return _without_motion(run, step, asked)
    value = motion.decided.outcome if motion.decided else "open"
    votes = (one.id for one in run.steps_naming(step.id) if isinstance(one.act, Vote))
    return Reply(
        asked, value, question_clause(f"motion-{value}"), _clauses(members.of_motion(ledger, step)), (step.id, *votes)
    )


def power(run: RunFacts, question: Question) -> Reply:
    """The value has those who can block `alone`, and the `fewest` who can, under the constitution of the motion."""
    step = run.steps[question.proposal]
    asked, ledger = question_clause("power", motion=_motion(run, step)), run.ledger_of(step)
    if (motion := ledger.motions.get(step.id)) is None or not isinstance(step.act, Propose):
        return _without_motion(run, step, asked)
    because = _clauses(members.of_motion(ledger, step))
    game = blocking_game(members.electorate_for(ledger, step.act, motion.opened))
    alone, fewest = game.veto_players, game.fewest_to_block
    said = (
        question_clause("block-alone", offices=run.names.offices(alone), count=len(alone))
        if alone
        else question_clause("block-together", count=fewest)
    )
    return Reply(asked, {"alone": list(alone), "fewest": fewest}, said, because, (step.id,))


def _purpose(run: RunFacts, proposal: str) -> LocalizedText:
    act = run.steps[proposal].act
    assert isinstance(act, Propose), act
    return run.names.written(partial(purpose_of, act.content))


def _motion(run: RunFacts, step: Step) -> Sentence:
    """By its purpose; also by its name, if another motion has the same."""
    purpose = _purpose(run, step.id)
    alike = [one for one in run.steps.values() if one.verb == "propose" and _purpose(run, one.id) == purpose]
    return question_clause("named-motion" if alike[1:] else "motion", purpose=purpose, step=step.id)


def _without_motion(run: RunFacts, step: Step, asked: Sentence) -> Reply:
    because = (rights.refusal(run, step),) if run.outcome(step.id) == "refused" else ()
    return Reply(asked, None, question_clause("no-motion"), because, (step.id,))


# ---- guarantees and figures ------------------------------------------------------------------------


def always(run: RunFacts, question: Question) -> Reply:
    """The value is yes, no or unknown. It is the verdict of the checker."""
    name = question.guarantee
    asked = (
        question_clause(f"always-{name}")
        if f"always-{name}" in question_clause
        else question_clause("always", guarantee=as_clause(ANY_GUARANTEE[name]))
    )
    broken = next((verdict for guarantee, verdict in failures.breaks(run) if guarantee == name), None)
    if name == "same-ledger" and not run.parts and run.split is not None:
        law = [failures.law_of_split(run, run.split)] if run.split.sides[1:] else []
        return Reply(asked, "no", question_clause("no"), (*_clauses(failures.of_split(run, run.split)), *law))
    if broken is not None:
        return Reply(asked, "no", question_clause("no"), (as_clause(broken.observed),))
    verdict = _verdict_on(run, name)
    if verdict is None or verdict.finding is Finding.NOT_TESTED:
        return Reply(
            asked,
            "unknown",
            question_clause("unknown"),
            (as_clause(verdict.observed) if verdict else question_clause("not-checked"),),
        )
    if verdict.finding is Finding.DOES_NOT_HOLD and verdict.kind != "violates":
        return Reply(asked, "no", question_clause("no"), (as_clause(verdict.observed),))
    told = (
        ()
        if run.parts or run.split
        else (faults.of_lost_vote(run), faults.of_loss(run) if name == "nothing-lost" else faults.of_ledger(run))
    )
    because = (
        *(clause for one in told for clause in _clauses(one)),
        question_clause("checked", count=Count(verdict.checks)),
    )
    return Reply(asked, "yes", question_clause("yes"), because)


def _verdict_on(run: RunFacts, guarantee: str) -> Verdict | None:
    """That of the check which judges the guarantee throughout the run."""
    written = (
        verdict
        for one, verdict in run.judged
        if one.check == Always(guarantee) and when_of(one).is_always and not one.ledger
    )
    return next((one for one in run.result.verdicts if one.built_in and one.id == guarantee), None) or next(
        written, None
    )


def metric(run: RunFacts, question: Question) -> Reply:
    """The value is the figure: a time in microseconds, a share as a part of 1."""
    expectation = limit_of(question)
    check = expectation.check
    assert isinstance(check, Limit), check
    asked, (value, samples) = _figure_asked(run, expectation, check), figure_in(run, expectation)
    about = ANY_METRIC[check.metric]
    if value is None:
        return Reply(asked, "unknown", question_clause("no-figure" if not samples else "too-few", count=samples))
    shown = Fraction(round_duration(int(value), up=check.stat in _SHARES)) if about.unit == "time" else value
    said = make_literal_clause(in_every_language(Amount(shown, about.unit).in_language))
    because = (*_behind_figure(run, check), question_clause("samples", count=Count(samples)) if samples > 1 else None)
    return Reply(asked, float(value), said, tuple(filter(None, because)))


def _figure_asked(run: RunFacts, expectation: Expectation, check: Limit) -> Sentence:
    where = question_clause("at", office=run.names.office(check.at_office)) if check.at_office else ""
    when: Sentence | None = None
    if struck := next((one for one in run.faults if one.fault.id == expectation.during), None):
        when = circumstance_of(run, struck)
    elif expectation.during or expectation.after:
        when = answer_clause(
            "window-during" if expectation.during else "window-after", name=expectation.during or expectation.after
        )
    elif expectation.outside_faults:
        when = answer_clause("window-outside")
    facts = {"where": where, "when": answer_clause("spaced", clause=when) if when else ""}
    if check.metric == "time_to_final" and check.of is None and (check.stat == "max" or check.stat in _SHARES):
        return question_clause(
            "slowest" if check.stat == "max" else "final-within", share=_SHARES.get(check.stat, 0), **facts
        )
    if f"figure-{check.metric}" in question_clause and check.stat == ANY_METRIC[check.metric].stat and check.of is None:
        return question_clause(f"figure-{check.metric}", **facts)
    what = run.names.written(partial(figure_of, check))
    return question_clause(
        "figure", what=what if when else in_every_language(lambda one: what.in_language(one).rstrip(",")), **facts
    )


_EXPLAINED_BY_DELAYS: Final = frozenset({"technical_pass_rate", "divergence", "staleness", "deadlines_met"})
"""The metrics of interoperability for which a fault or a late office is a reason."""


def _behind_figure(run: RunFacts, check: Limit) -> Iterator[Sentence | None]:
    if ANY_METRIC[check.metric].is_whole_run and check.metric not in _EXPLAINED_BY_DELAYS:
        return
    if check.metric == TIME_TO_WITNESSED and (witness := run.scenario.witness):
        yield question_clause("witness-looks", every=witness.every_us, settles=witness.settles_after_us)
        return
    if check.metric in REGISTRY_METRICS:
        yield from _clauses(following.of_registry(run, holders_first=check.metric != "revocation_time"))
    if check.metric == "charged_after_end":
        yield from duties.describe_most_urgent(run)
    for ledger in () if run.parts else (run,):
        needs = ANY_METRIC[check.metric].needs
        yield from import_clauses(ledger) if needs == "holdings" else ()
        yield from _clauses(members.of_load(ledger) if needs == "motions" else settings.of_late_offices(ledger))
        yield faults.cost(ledger, check.at_office or "") if run.faults else None
