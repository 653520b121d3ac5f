"""Says what the answer would be but for a step, a fault or a setting. `ipchain.answers.replays` finds it out."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any, Final

from ipchain.answers.model import Cause, Reply
from ipchain.answers.replays import Replays, Tried, can_replay, deadline_of
from ipchain.answers.replies import reply_to
from ipchain.answers.suspects import suspects
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.changes import Change, Unplayable
from ipchain.scenario.completing.change_names import change_name
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.sections.questions import Question
from ipchain.scenario_driver.random_faults import with_chaos
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import as_sentence, make_literal_clause
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.sentence import Section, Sentence

Causes = tuple[tuple[Cause, ...], ...]
"""Those of each question of a run."""

_say: Final = Section("but-for")
_WITH_A_REASON: Final = re.compile(r"(?!at |for )[^:;()]+: [^;()]+")


def causes_of(run: RunFacts, *, searches: bool = False) -> Causes:
    """The listed changes of every question. With `searches`, the first question also gets what the search finds."""
    until_ns = deadline_of(run)
    return tuple(
        _causes(run, question, None, until_ns, searches=searches and not place)
        for place, question in enumerate(questions_of(run.scenario))
    )


def but_for(run: RunFacts, question: Question, reply: Reply) -> tuple[Cause, ...]:
    """The changes that the question lists, played. None for a live run, a run cut short, a cell or one of several."""
    return _causes(run, question, reply, deadline_of(run), searches=False)


def why(run: RunFacts, question: Question, reply: Reply) -> tuple[Cause, ...]:
    """The listed changes, then the others that were tried and show something. None of them need decide."""
    return _causes(run, question, reply, deadline_of(run), searches=True)


def _causes(
    run: RunFacts, question: Question, reply: Reply | None, until_ns: int | None, *, searches: bool
) -> tuple[Cause, ...]:
    if not (question.but_for or searches) or not can_replay(run):
        return ()
    reply = reply or reply_to(run, question)
    replays = Replays(run, question, reply, reply_to, until_ns)
    tried, unplayable = [], []
    for text in dict.fromkeys(question.but_for):
        try:
            if not (change := replays.change(text)).is_empty:
                tried.append(replays.test(change))
        except Unplayable:  # `answers.central` is not checked with the file
            said = as_sentence(_say("unplayable", change=text))
            unplayable.append(Cause(change=text, finding="unknown", value=None, said=said))
    if searches:
        tried += _found(replays, suspects(run, question, replays.story), [one.change for one in tried], reply)
    if (joint := replays.together(tried)) and all(joint.change.gone != one.change.gone for one in tried):
        tried.append(joint)
    return (*(_cause(run, one, reply) for one in tried), *unplayable)


def _found(replays: Replays[Reply], texts: Iterable[str], known: list[Change], reply: Reply) -> Iterator[Tried[Reply]]:
    for text in texts:
        with suppress(Unplayable):
            change = replays.change(text)
            if change.is_empty or any((one.gone, one.altered) == (change.gone, change.altered) for one in known):
                continue
            one = replays.test(change)
            if one.finding in {"out-of-time", "no-code"}:
                yield one
                return
            is_aside = one.answer and one.finding != "same" and _owners(one.answer.value) == _owners(reply.value)
            if one.finding in {"decides", "chance", "same"} and not is_aside:
                yield one


def _owners(value: Any) -> Any:
    """A value without the burdens that `owner` tells: a licence is no cause of who owns a right."""
    if not isinstance(value, dict):
        return value
    return {key: _owners(one) for key, one in value.items() if key != "burdens"}


def _cause(run: RunFacts, tried: Tried[Reply], reply: Reply) -> Cause:
    change, finding, other = tried
    key: str = finding
    if other and isinstance(other.value, float) and other.value != reply.value and finding != "decides":
        key = f"{finding}-figure"
    said = _say(
        key,
        change=change_name(change, with_chaos(run.scenario), run.names),
        answer=inset(other.answer) if other else "",
    )
    return Cause(
        change=change.text,
        finding=finding if finding in ("decides", "same", "chance") else "unknown",
        value=other.value if other else None,
        said=as_sentence(said),
    )


def inset(answer: Sentence) -> Sentence:
    """An answer that stands after a colon has its own reason in brackets: `no (the right has ended)`."""

    def write(language: Language) -> str:
        value, *reason = re.split(": |\N{FULLWIDTH COLON}", answer.text(language), maxsplit=1)
        return _say("because", value=value, reason=reason[0]).text(language) if reason else value

    return make_literal_clause(in_every_language(write)) if _WITH_A_REASON.fullmatch(answer) else answer
