"""Tells what ledgers entered before news of each other arrived, and in what they still disagree."""

from collections.abc import Iterator

from ipchain.answers.owners import owners_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.crossed import Crossing, Outcome
from ipchain.metrics.flaws import parties_of
from ipchain.rights.record_items import shared_as
from ipchain.rights.view import Owners
from ipchain.scenario.parts import publishes
from ipchain.scenario.sections.ledgers import link_between
from ipchain.sentences.clauses import (
    answer_clause,
    join_clauses,
    join_with_and,
    legal_clause,
    make_literal_clause,
    reason,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import RecordShown

_MOST_TOLD = 3


def crossings(run: RunFacts) -> Iterator[Sentence]:
    """The first crossed entries, each with what one ledger decides."""
    crossed = list(run.crossed.values())
    yield from (crossing_of(run, one) for one in crossed[:_MOST_TOLD])
    if rest := len(crossed[_MOST_TOLD:]):
        yield answer_clause("crossed-more", count=rest)


def on_one_ledger(run: RunFacts, one: Crossing) -> Sentence:
    """For the line of a crossed step."""
    due = one.on_one_ledger
    return answer_clause(
        "line-crossed" if one.outcome.word == "refused" else "line-crossed-contested",
        outcome=answer_clause(f"crossed-due-{_word(due)}", reason=make_literal_clause(due.reason)),
        news=answer_clause("act-step", step=one.news) if one.news in run.steps else _news(run, one.news),
    )


def crossing_of(run: RunFacts, one: Crossing) -> Sentence:
    """What an office did without news of another ledger, and what one ledger decides."""
    facts = {
        "office": run.names.office(one.office),
        "act": _act(run, one),
        "news": _news(run, one.news),
    }
    did = answer_clause("crossed-refused" if one.outcome.word == "refused" else "crossed-entered", **facts)
    if one.arrived_at is not None:
        key = "crossed-before" if one.arrived_at > one.at else "crossed-same-block"
        said = answer_clause(key, did=did, took=round_duration(one.arrived_at - one.at), **facts)
    else:
        change = run.window.spread.changes.get((one.news_ledger, one.right, one.news))
        words = sorted({shared_as(key[0]) for key in change.telling}) if change else []
        why = _why_unheard(run, one.right, (one.news_ledger, one.ledger), words)
        said = answer_clause("crossed-unheard", did=did, why=why, **facts)
    due = one.on_one_ledger
    return join_clauses(
        (
            said,
            answer_clause("crossed-due", outcome=answer_clause(f"crossed-due-{_word(due)}", reason=reason(due.reason))),
        )
    )


def _act(run: RunFacts, one: Crossing) -> Sentence:
    """Where a sale made the difference, with what it had made of the grantor."""
    step, news = run.steps[one.reference], run.steps.get(one.news)
    act, grantor = run.names.act(step), parties_of(step)[0]
    seller, buyer = parties_of(news) if news is not None and news.verb == "assign" else ("", "")
    if grantor and (grantor, one.on_one_ledger.reason) == (seller, "not-owner") and step.verb != "assign":
        return answer_clause("crossed-from-seller", act=act, party=run.names.party(grantor))
    if grantor and (grantor, one.outcome.reason) == (buyer, "not-owner"):
        return answer_clause("crossed-from-buyer", act=act, party=run.names.party(grantor))
    return act


def _news(run: RunFacts, reference: str) -> Sentence:
    """A step, an office's own answer to an extension, or a request of the load."""
    if (step := run.steps.get(reference)) is None:
        office = reference.rpartition("/")[2]
        return (
            answer_clause("news-answer", office=run.names.office(office))
            if office in run.files
            else make_literal_clause(reference)
        )
    key = f"news-{step.verb}"
    return (
        answer_clause(key, office=run.names.office(getattr(step.act, "at_office", "")))
        if key in answer_clause
        else run.names.act(step)
    )


def _word(outcome: Outcome) -> str:
    if outcome.owners:
        return "other-owners"
    return "refused" if outcome.word == "refused" else "without-claim" if outcome.reason else outcome.word


def _why_unheard(run: RunFacts, right: str, ledgers: tuple[str, str], words: list[str]) -> Sentence:
    """Why one ledger lacks what the other has of a right. `words` say what that is, as in `shares`."""
    spread, links = run.window.spread, run.scenario.links
    if not publishes(run.scenario) and not any((right, link.id) in spread.crossed_links for link in links):
        return answer_clause("unheard-edition", edition=run.scenario.law.partition(" ")[0])
    direct = link_between(links, *ledgers)
    crossed = [link for link in links if (right, link.id) in spread.crossed_links]
    for link in [one for one in crossed if one is direct] or crossed:
        if hidden := [word for word in words if word not in link.shares]:
            return answer_clause(
                "unheard-unshared", link=link.id, what=join_with_and(answer_clause(f"shares-{word}") for word in hidden)
            )
    return answer_clause("unheard-on-its-way" if spread.is_on_its_way(right) else "unheard-unpublished")


def owners_by_ledger(run: RunFacts, right: str) -> dict[str, Owners]:
    """The owners on each ledger that has the right's title, or a living part of it."""
    held = {name: part.copy.rights[right] for name, part in run.parts.items() if right in part.copy.rights}
    return {
        name: one.title.owners() for name, one in held.items() if one.title_place == "here" or one.live_parts(run.day)
    }


def disagreements(run: RunFacts) -> Iterator[tuple[str, Sentence]]:
    """What ledgers show differently of a right at the end, with its cause: its owners, and else its other items."""
    for right in run.law.rights:
        shown = owners_by_ledger(run, right)
        ledgers = {frozenset(owners): name for name, owners in reversed(shown.items())}
        if len(ledgers) > 1:
            owners = (
                legal_clause("owner-on", owners=owners_of(run, owners), ledger=name) for name, owners in shown.items()
            )
            said = legal_clause("ledgers-disagree", right=run.names.right(right), owners=join_with_and(owners))
            first, second, *_ = ledgers.values()
            has_two = sum(run.parts[name].copy.rights[right].title_place == "here" for name in shown) > 1
            yield right, join_clauses((said, None if has_two else _why_unheard(run, right, (first, second), ["title"])))
    yield from _other_items(run)


def _other_items(run: RunFacts) -> Iterator[tuple[str, Sentence]]:
    shown = {(one.ledger, one.right): set(one.rows) for _, one in run.events(RecordShown)}
    for right, name in run.window.spread.crossed_links:
        first, second = next(link.between for link in run.scenario.links if link.id == name)
        if right in run.law.rights and (first, right) in shown and (second, right) in shown:
            words = sorted({word for word, _ in shown[first, right] ^ shown[second, right]} - {"title"})
            if words:
                what = join_with_and(answer_clause(f"shares-{word}") for word in words)
                said = answer_clause(
                    "ledgers-differ-in", right=run.names.right(right), first=first, second=second, what=what
                )
                yield right, join_clauses((said, _why_unheard(run, right, (first, second), words)))
