"""Tells what the registers keep besides owners and licences: owners in law, challenges, lost classes, interests."""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.answers.owners import owners_of
from ipchain.answers.unverified import effect_is_unverified, fact_is_unverified, owner_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import OfficeId
from ipchain.rights.dealing import MOVE_TOGETHER
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.legal_profile import Kind
from ipchain.rights.right import Right
from ipchain.scenario.sections.steps import Assign
from ipchain.sentences.clauses import (
    MOST_LISTED,
    answer_clause,
    format_date,
    join_with_and,
    legal_clause,
    make_literal_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import ItemsShown


def item_clauses(run: RunFacts, right: str) -> list[Sentence]:
    """One clause for each item of a right, the most telling first."""
    shown = run.items.get(right)
    tellers = (_owners_in_law, _challenges, _lost_classes, _sold_offices, _interests, _claims, _uses)
    return [clause for tell in tellers for clause in tell(run, shown)] if shown else []


def challenges(run: RunFacts, right: str, ground: str = "") -> Iterator[Sentence]:
    """The challenges to a right on this ground; without one, those that attack the right and not its title."""
    if shown := run.items.get(right):
        rows = tuple(row for row in shown.challenges if (row[2] == ground if ground else row[2] != "title"))
        yield from _challenges(run, replace(shown, challenges=rows))


def uses(run: RunFacts, right: str) -> Iterator[Sentence]:
    """The use on record of a right that was challenged for non-use."""
    held = run.law.rights[right].items.challenges
    if (shown := run.items.get(right)) and any(one.ground == "non-use" for one in held):
        yield from _uses(run, shown)


def item_remarks(run: RunFacts) -> Iterator[Sentence]:
    """What a reader of the record must not miss: another owner in law, what a right has lost, missing facts."""
    marks: dict[str, list[Right]] = {}
    for right in run.law.rights.values():
        marks.setdefault(normalise_mark(right.words), []).append(right)
    for shown in run.items.values():
        yield from _owners_in_law(run, shown)
        yield from _lost_classes(run, shown)
        yield from _sold_offices(run, shown)
        yield from _sold_apart(run, shown, marks[normalise_mark(run.law.rights[shown.right].words)])
        missing: dict[tuple[OfficeId, str], list[str]] = {}
        for office, step, path in shown.missing_facts:
            if run.files[office].legal.is_known:
                missing.setdefault((office, path), []).append(step)
        for (office, path), steps in list(missing.items())[:MOST_LISTED]:
            *_, group, about, key = path.split(".")
            if "duties" in path or about == "royalties":
                point = answer_clause(f"point-duty-{key}", duty=about)
            elif about == "restoration":
                point = answer_clause("point-restoration-of-priority" if "priority" in key else "point-restoration")
            else:
                point = answer_clause(f"point-{key}" if group == "challenges" else f"point-consent-{key}", ground=about)
            acts = join_with_and(
                dict.fromkeys(
                    run.names.act(run.steps[step]) if step in run.steps else make_literal_clause(step) for step in steps
                )
            )
            yield answer_clause("fact-missing", office=run.names.office(office), point=point, acts=acts)


def _owners_in_law(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    """The registers under whose law another party owns the right, or a rival deal leaves that unknown."""
    right, contested = run.law.rights[shown.right], {office for office, *_ in shown.rival_deals}
    record, live = right.title.owners(), {part.office for part in right.live_parts(run.day)}
    sales = (step.id for step in run.steps_on(shown.right) if step.verb == "assign")
    is_flawed = any(sale in run.flaws for sale in sales)
    by_owners: dict[tuple[tuple[str, int, int], ...], list[OfficeId]] = {}
    for office, owners in shown.owners_in_law:
        if office in live and sorted(owners) != sorted(record) and (owners or office in contested):
            by_owners.setdefault(() if is_flawed else owners, []).append(office)
    for owners, offices in by_owners.items():
        facts = {
            "right": run.names.right(shown.right),
            "record": owners_of(run, record),
            "offices": join_with_and(
                run.names.marked(one, unverified=owner_is_unverified(run, one, shown.right)) for one in offices
            ),
        }
        yield (
            legal_clause("in-law", owners=owners_of(run, owners), **facts)
            if owners
            else legal_clause("in-law-unknown", **facts)
        )


def _challenges(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    for office, _, ground, by, _, _, result, lost, counts_from in reversed(shown.challenges):
        facts = {
            "party": run.names.party(by),
            "right": run.names.right(shown.right),
            "office": run.names.office(office),
        }
        said = legal_clause(
            f"challenge-{result}",
            challenge=answer_clause(f"challenge-of-{ground}", **facts),
            classes=lost,
            count=len(lost),
        )
        if counts_from:
            said = legal_clause("counts-from", clause=said, day=format_date(date.fromisoformat(counts_from)))
            is_unverified = fact_is_unverified(run, office, shown.right, f"challenges.{ground}.counts_from")
            yield answer_clause("unverified", what=said) if is_unverified else said
        elif by:
            yield legal_clause("counts-from-unknown", clause=said) if result.endswith("upheld") else said


def _lost_classes(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    filing = run.names.filings.get(shown.right)
    sold = {number for act in _sales(run, shown) if not act.territory for number in act.part_of}
    for office, classes in shown.classes:
        if filing is not None and classes and set(filing.nice_classes) - sold - set(classes):
            facts = {"right": run.names.right(shown.right), "office": run.names.office(office)}
            yield legal_clause("keeps-classes", classes=classes, count=len(classes), **facts)


def _sold_offices(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    for act in _sales(run, shown):
        if gone := [office for office in act.territory if office not in dict(shown.classes)]:
            facts = {"right": run.names.right(shown.right), "to": run.names.party(act.assignee)}
            yield answer_clause("offices-sold", offices=run.names.offices(gone), **facts)


def _sold_apart(run: RunFacts, shown: ItemsShown, alike: Sequence[Right]) -> Iterator[Sentence]:
    """A mark was sold without its seller's like mark, at an office whose file does not say whether it may be."""
    right = run.law.rights[shown.right]
    for act in _sales(run, shown) if right.kind is Kind.TRADE_MARK and right.words else ():
        office = run.profiles.get(act.at_office)
        if (
            office is not None
            and office.legal.is_known
            and office.legal.fact(MOVE_TOGETHER) is None
            and any(
                other.id != right.id
                and other.title.share_of(act.assignor)
                and not set(other.scope).isdisjoint(act.part_of or right.scope)
                and any(part.office == act.at_office for part in other.live_parts(run.day))
                for other in alike
            )
        ):
            sale = answer_clause("act-sale", right=run.names.right(right.id), to=run.names.party(act.assignee))
            yield answer_clause(
                "fact-missing", office=run.names.office(act.at_office), point=answer_clause("point-together"), acts=sale
            )


def _sales(run: RunFacts, shown: ItemsShown) -> Iterator[Assign]:
    steps = (step for step in run.steps_on(shown.right) if run.ruling(step.id) == "final")
    return (step.act for step in steps if isinstance(step.act, Assign))


def _interests(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    for office, _, sort, holder, rank in shown.interests:
        facts = {
            "party": run.names.party(holder),
            "right": run.names.right(shown.right),
            "office": run.names.office(office),
        }
        said = legal_clause(f"interest-{sort}", **facts)
        has_rival = (
            sort != "insolvency" and sum(row[0] == office and row[2] != "insolvency" for row in shown.interests) > 1
        )
        yield legal_clause("with-rank" if rank else "with-rank-unknown", clause=said, rank=rank) if has_rival else said


def _claims(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    """The refused deals that still have a rank: they have no flaw, and have not ended."""
    for office, step, _, _, contract_on, is_claim, result, _ in shown.rival_deals:
        row = next((row for row in run.effects.get(step, ()) if row.office == office), None)
        if is_claim and row is not None and row.reason == result:
            claim = legal_clause(
                "claim-of", act=run.names.act(run.steps[step]), day=format_date(date.fromisoformat(contract_on))
            )
            key = f"claim-{'outranked' if result == 'grantor-not-owner' else result}"
            yield legal_clause(key, claim=claim, office=run.names.marked(office, unverified=effect_is_unverified(row)))


def _uses(run: RunFacts, shown: ItemsShown) -> Iterator[Sentence]:
    for office, _, classes, used_on in shown.uses:
        facts = {
            "right": run.names.right(shown.right),
            "office": run.names.office(office),
            "day": format_date(date.fromisoformat(used_on)),
        }
        yield (
            answer_clause("used-for", classes=classes, count=len(classes), **facts)
            if classes
            else answer_clause("used", **facts)
        )
