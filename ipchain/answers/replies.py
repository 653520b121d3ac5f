"""Answers a question about a finished run, by passing it to the function for its kind."""

from collections.abc import Callable, Mapping
from typing import Final

from msgspec.structs import replace

from ipchain.answers import on_rights, on_run, rewrites
from ipchain.answers.model import Asked, Cause, Reply
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.sections.questions import Question, QuestionKind, slots_of
from ipchain.sentences.clauses import as_sentence

_READERS: Final[Mapping[QuestionKind, Callable[[RunFacts, Question], Reply]]] = {
    "owner": on_rights.owner,
    "status": on_rights.status,
    "ranks_from": on_rights.ranks_from,
    "settles": on_rights.settles,
    "legal_effect": on_rights.legal_effect,
    "owed": on_rights.owed,
    "outcome": on_run.outcome,
    "confidential": on_run.confidential,
    "decision": on_run.decision,
    "power": on_run.power,
    "always": on_run.always,
    "metric": on_run.metric,
    "noticed": rewrites.noticed,
}


def reply_to(run: RunFacts, question: Question) -> Reply:
    """Answer the question, without repeating any ground. The run must have the steps that the question names."""
    reply = _READERS[question.kind](run.as_of(question.as_of), question)
    return replace(reply, because=tuple(dict.fromkeys(reply.because)))


def asked(question: Question, reply: Reply, but_for: tuple[Cause, ...] = ()) -> Asked:
    """Turn a reply into its stored form, with finished sentences in every language."""
    return Asked(
        kind=question.kind,
        slots=slots_of(question),
        question=as_sentence(reply.question, "question"),
        value=reply.value,
        answer=as_sentence(reply.answer),
        because=tuple(map(as_sentence, reply.because)),
        steps=reply.steps,
        but_for=but_for,
    )
