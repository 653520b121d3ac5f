"""Describes the window of inconsistency between linked ledgers, and what they still disagree about at the end.

An update is a change on one ledger that a link has to carry to another; the sentences call it "news". An entry is
"crossed" if its ledger ruled on it before such an update arrived, and a single shared ledger would have ruled
differently. For example, one ledger accepts a licence from an owner who has just assigned the right on the other.
"""

from collections.abc import Iterator

from ipchain.analysis.metrics.crossed import CrossedEntry, JudgedOutcome
from ipchain.analysis.metrics.flaws import find_grantor_and_grantee
from ipchain.foundation.trace import RecordShown
from ipchain.report.answers.owners import describe_owners
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.answers.tags import Tag
from ipchain.rights.linked_ledgers.record_items import get_share_group
from ipchain.rights.view import Owners
from ipchain.scenario.parts import shares_records
from ipchain.scenario.sections.ledgers import find_link_between
from ipchain.sentences.clauses import (
    answer_clause,
    join_clauses,
    join_with_and,
    legal_clause,
    make_literal_clause,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_CROSSINGS_DESCRIBED = 3


def describe_crossings(run: RunFacts) -> Iterator[Sentence]:
    """Describe the first few crossed entries, and count the rest."""
    all_crossings = list(run.law.crossed_steps.values())
    for crossing in all_crossings[:_MAX_CROSSINGS_DESCRIBED]:
        yield describe_crossing(run, crossing)
    if omitted_count := len(all_crossings[_MAX_CROSSINGS_DESCRIBED:]):
        yield answer_clause("crossed-more", count=omitted_count)


def describe_single_ledger_outcome(run: RunFacts, crossing: CrossedEntry, *, in_words: bool = False) -> Sentence:
    """Say which update a crossed step lacked, and how a single ledger would have ruled.

    The reason for that ruling is given as its code, or as a clause if `in_words` is set.
    """
    expected = crossing.reference_outcome
    if in_words:
        reason = describe_refusal_reason(run, run.steps[crossing.reference], expected.reason)
    else:
        reason = make_literal_clause(expected.reason)
    outcome = answer_clause(f"crossed-due-{_classify_outcome(expected)}", reason=reason, is_reason_code=not in_words)
    update = _describe_update(run, crossing.update_reference)

    key = "line-crossed" if crossing.outcome.status == "refused" else "line-crossed-contested"
    return answer_clause(key, outcome=outcome, news=update)


def describe_crossing(run: RunFacts, crossing: CrossedEntry) -> Sentence:
    """Describe how an office ruled without an update from another ledger, and how a single ledger would have ruled."""
    placeholders = {
        "office": run.names.office(crossing.office),
        "act": _describe_act(run, crossing),
        "news": _describe_update(run, crossing.update_reference),
    }
    ruling_key = "crossed-refused" if crossing.outcome.status == "refused" else "crossed-entered"
    ruling = answer_clause(ruling_key, tags=Tag.LEDGER_CONFLICT, **placeholders)

    if crossing.arrived_at is not None:
        key = "crossed-before" if crossing.arrived_at > crossing.at else "crossed-same-block"
        delay_us = round_duration(run.clock.measure(crossing.at, crossing.arrived_at))
        clause = answer_clause(key, did=ruling, took=delay_us, **placeholders)
    else:
        change = run.law.propagation_window.propagation.changes.get(
            (crossing.update_ledger, crossing.right, crossing.update_reference)
        )
        categories = sorted({get_share_group(item_key[0]) for item_key in change.relevant_versions}) if change else []
        cause = _explain_missing_update(run, crossing.right, (crossing.update_ledger, crossing.ledger), categories)
        clause = answer_clause("crossed-unheard", did=ruling, why=cause, **placeholders)

    expected = crossing.reference_outcome
    reason = describe_refusal_reason(run, run.steps[crossing.reference], expected.reason)
    outcome = answer_clause(f"crossed-due-{_classify_outcome(expected)}", reason=reason)
    return join_clauses((clause, answer_clause("crossed-due", outcome=outcome)))


def _describe_act(run: RunFacts, crossing: CrossedEntry) -> Sentence:
    """Name the crossed act.

    If the missed update was an assignment, add how it affected the act's grantor:

    - the grantor had already sold the right, so a single ledger would have refused the act;
    - the grantor had just bought the right, so this ledger wrongly refused the act.
    """
    step = run.steps[crossing.reference]
    act = run.names.act(step)
    grantor, _ = find_grantor_and_grantee(step)
    update_step = run.steps.get(crossing.update_reference)
    if not grantor or update_step is None or update_step.verb != "assign":
        return act

    assignor, assignee = find_grantor_and_grantee(update_step)
    if grantor == assignor and crossing.reference_outcome.reason == "not-owner" and step.verb != "assign":
        return answer_clause("crossed-from-seller", act=act, party=run.names.party(grantor))
    if grantor == assignee and crossing.outcome.reason == "not-owner":
        return answer_clause("crossed-from-buyer", act=act, party=run.names.party(grantor))
    return act


def _describe_update(run: RunFacts, reference: str) -> Sentence:
    """Name the source of an update: a step, an office's own answer to an extension, or a background request."""
    step = run.steps.get(reference)
    if step is None:
        office = reference.rpartition("/")[2]
        if office in run.all_profiles:
            return answer_clause("news-answer", office=run.names.office(office))
        return make_literal_clause(reference)

    key = f"news-{step.verb}"
    if key in answer_clause:
        return answer_clause(key, office=run.names.office(getattr(step.act, "at_office", "")))
    return run.names.act(step)


def _classify_outcome(outcome: JudgedOutcome) -> str:
    """Choose the suffix of the sentence key `crossed-due-...`."""
    if outcome.owners:
        return "other-owners"
    if outcome.status == "refused":
        return "refused"
    if outcome.reason:
        return "without-claim"
    return outcome.status


def _explain_missing_update(run: RunFacts, right: str, ledgers: tuple[str, str], categories: list[str]) -> Sentence:
    """Say why one ledger lacks the other's data on a right. `categories` name that data, as a link's `shares` do."""
    propagation = run.law.propagation_window.propagation
    links = run.scenario.links
    links_with_right = [link for link in links if (right, link.id) in propagation.published_links]
    if not shares_records(run.scenario) and not links_with_right:
        return answer_clause("unheard-edition", edition=run.scenario.law.partition(" ")[0])

    direct_link = find_link_between(links, *ledgers)
    relevant_links = [link for link in links_with_right if link is direct_link] or links_with_right
    for link in relevant_links:
        if unshared := [category for category in categories if category not in link.shares]:
            return answer_clause("unheard-unshared", link=link.id, what=_join_categories(unshared))
    return answer_clause("unheard-on-its-way" if propagation.is_in_transit(right) else "unheard-unpublished")


def _join_categories(categories: list[str]) -> Sentence:
    return join_with_and(answer_clause(f"shares-{category}") for category in categories)


def find_owners_by_ledger(run: RunFacts, right: str) -> dict[str, Owners]:
    """Find the owners of record on each ledger that holds the right's title, or a live part of the right."""
    owners = {}
    for ledger, ledger_facts in run.ledgers.items():
        if right not in ledger_facts.law.ledger_state.rights:
            continue
        record = ledger_facts.law.ledger_state.rights[right]
        if record.title_place == "here" or record.list_live_parts(run.end_date):
            owners[ledger] = record.title.list_owners()
    return owners


def describe_ledger_disagreements(run: RunFacts) -> Iterator[tuple[str, Sentence]]:
    """Yield each right on which ledgers differ at the end, with a clause on how and why: owners, then other items."""
    for right in run.law.state.rights:
        if clause := _describe_owner_disagreement(run, right):
            yield right, clause
    yield from _describe_item_disagreements(run)


def _describe_owner_disagreement(run: RunFacts, right: str) -> Sentence | None:
    ledger_owners = find_owners_by_ledger(run, right)
    # Reversed, so that the first ledger with these owners stands for all that agree with it.
    distinct_ledgers = {frozenset(owners): ledger for ledger, owners in reversed(ledger_owners.items())}
    if len(distinct_ledgers) <= 1:
        return None

    owner_clauses = []
    for ledger, owners in ledger_owners.items():
        owner_names = describe_owners(run, owners, run.ledgers[ledger].law.ledger_state.rights.get(right))
        owner_clauses.append(legal_clause("owner-on", owners=owner_names, ledger=ledger))
    clause = legal_clause(
        "ledgers-disagree", right=run.names.right(right), owners=join_with_and(owner_clauses), tags=Tag.WARNING
    )

    first, second, *_ = distinct_ledgers.values()
    title_count = sum(
        run.ledgers[ledger].law.ledger_state.rights[right].title_place == "here" for ledger in ledger_owners
    )
    # If several ledgers each claim to hold the title, a missing update is not the explanation.
    cause = None if title_count > 1 else _explain_missing_update(run, right, (first, second), ["title"])
    return join_clauses((clause, cause))


def _describe_item_disagreements(run: RunFacts) -> Iterator[tuple[str, Sentence]]:
    """Yield each right whose records at the two ends of a link differ in more than the title, with a clause."""
    records = {(event.ledger, event.right): set(event.rows) for _, event in run.events.select(RecordShown)}
    for right, link_id in run.law.propagation_window.propagation.published_links:
        first, second = next(link.between for link in run.scenario.links if link.id == link_id)
        if right not in run.law.state.rights or (first, right) not in records or (second, right) not in records:
            continue
        differing_rows = records[first, right] ^ records[second, right]
        categories = sorted({category for category, _ in differing_rows} - {"title"})
        if not categories:
            continue

        clause = answer_clause(
            "ledgers-differ-in",
            right=run.names.right(right),
            first=first,
            second=second,
            what=_join_categories(categories),
            tags=Tag.WARNING,
        )
        yield right, join_clauses((clause, _explain_missing_update(run, right, (first, second), categories)))
