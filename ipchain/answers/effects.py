"""Every clause on the legal effect of an act. All say what `legal_effect.effect_of` found."""

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from typing import Final

from ipchain.answers.unverified import effect_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.legal_effect import FLAWS, Standing, standing_of
from ipchain.rights.legal_profile import Term
from ipchain.scenario.reading.figures import term_text
from ipchain.scenario.sections.steps import Step
from ipchain.scenario.yaml.values import legal_term
from ipchain.sentences.amounts import translate_units
from ipchain.sentences.citation import cited
from ipchain.sentences.clauses import (
    answer_clause,
    as_clause,
    format_date,
    join_clauses,
    join_with_and,
    legal_clause,
    make_literal_clause,
    question_clause,
    reason,
)
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.trace import EffectShown

_REASONS: Final = Section("legal")

_MOST_NAMED: Final = 3
"""A step's line counts more offices than these."""

_Rows = Sequence[EffectShown]


def standing(row: EffectShown) -> Standing:
    """In effect, ended, no effect, contested or unknown."""
    return standing_of(row.has_effect, row.reason)


def is_told(run: RunFacts, step: str) -> bool:
    """True if the act was entered, or counts in law although it was not."""
    rows = run.effects.get(step, ())
    is_entered = run.ruling(step) not in ("", "refused")
    return any(is_entered or row.has_effect == "yes" or row.reason == "crossed" for row in rows)


def is_undone(run: RunFacts, step: Step) -> bool:
    """True for a sale that a decision on the title has undone."""
    return any(row.reason == "sale-undone" for row in run.effects.get(step.id, ()))


def grounds_of_effect(run: RunFacts, rows: _Rows, step: Step | None = None) -> Iterator[Sentence]:
    """Why an act has effect or not, first where it has none. Offices with one reason stand together.

    The act is named if its `step` is given.
    """
    groups: dict[tuple[str, object], list[EffectShown]] = {}
    for row in sorted(rows, key=lambda row: (row.has_effect == "yes", row.reason != "not-made-without-entry")):
        groups.setdefault((row.reason, row.facts), []).append(row)
    for some in groups.values():
        facts: dict[str, object] = dict(some[0].facts)
        for name, text in some[0].facts:
            facts[name] = (
                reason(text)
                if name == "refusal"
                else format_date(date.fromisoformat(text))
                if name == "on"
                else _term(text)
            )
        why = as_clause(_REASONS(some[0].reason, **facts))
        said = question_clause(
            "ground-of-act" if step else "ground-at",
            act=step and run.names.act(step),
            offices=_offices(run, some),
            why=why,
        )
        sources = (
            dict.fromkeys(source for row in some for source in _sources(run, row)) if len(some) <= _MOST_NAMED else ()
        )
        yield answer_clause("by-sources", clause=said, sources=join_clauses(sources)) if sources else said


def _term(text: str) -> LocalizedText:
    term = legal_term(text)
    return in_every_language(partial(translate_units, term_text(term) if isinstance(term, Term) else text))


def _sources(run: RunFacts, row: EffectShown) -> Iterator[Sentence]:
    """That of the deciding fact. A trace has no articles, so they come from the office's file."""
    kind = run.law.rights[row.right].kind if row.right in run.law.rights else None
    for leaf, _, source, *_ in row.grounds[:1]:
        fact = run.files[row.office].legal.fact(leaf, kind)
        yield answer_clause("source", text=cited(fact) if fact and fact.source == source else source)


def on_step_line(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """What a reader would not expect from the step's outcome: no effect of an entry, or effect without one."""
    rows = run.effects.get(step.id, ()) if is_told(run, step.id) else ()
    is_entered = run.outcome(step.id) not in ("", "refused")
    if conflicts := tuple(dict.fromkeys(other for row in rows for other in row.conflicts)):
        yield legal_clause("line-conflicts", steps=join_with_and(map(make_literal_clause, conflicts)))
    for (state, why, on), some in _grouped(rows).items():
        if state == "contested":
            yield from () if step.id in run.crossed else (legal_clause("line-contested", why=legal_clause(why)),)
        elif state == "ended":
            key = "line-right-ended" if why in {"ended-with-right", "ended-with-goods"} else "line-act-ended"
            yield legal_clause(key, offices=_offices(run, some), day=format_date(on or run.day))
        elif state == "in-effect" and not is_entered and step.verb != "extend":
            yield legal_clause("line-effect-yes", offices=_offices(run, some))
        elif state == "in-effect" or step.verb == "extend" or not is_entered:
            continue
        elif len(some) > _MOST_NAMED:
            said = legal_clause(f"line-effect-{some[0].has_effect}-many", count=len(some), total=len(rows))
            yield answer_clause("partly-unverified", what=said) if any(map(effect_is_unverified, some)) else said
        else:
            yield legal_clause(f"line-effect-{some[0].has_effect}", offices=_offices(run, some))


def _grouped(rows: _Rows) -> dict[tuple[Standing, str, date | None], list[EffectShown]]:
    """The rows with one standing. Ends and contests also differ by their reason and day."""
    groups: dict[tuple[Standing, str, date | None], list[EffectShown]] = {}
    for row in sorted(rows, key=lambda row: (row.has_effect == "unknown", row.since)):
        state, on = standing(row), dict(row.facts).get("on")
        why = row.reason if state == "ended" or (state == "contested" and row.reason in FLAWS) else ""
        groups.setdefault((state, why, date.fromisoformat(on) if on else None), []).append(row)
    return groups


def _offices(run: RunFacts, rows: _Rows) -> Sentence:
    marks = {row.office: effect_is_unverified(row) for row in rows}
    return join_with_and(run.names.marked(office, unverified=mark) for office, mark in marks.items())
