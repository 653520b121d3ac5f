"""Answers the six questions of law: owner, status, rank, opposition, effect and debt."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from itertools import chain
from typing import Any

from ipchain.answers import deadlines, duties, effects, items, moves, rights, states, window
from ipchain.answers.grounds import ground_of, grounds_of
from ipchain.answers.model import Reply
from ipchain.answers.owners import owners_of, shares_of
from ipchain.answers.unverified import effect_is_unverified, owner_is_unverified, state_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import OfficeId
from ipchain.rights import periods
from ipchain.rights.calendar import day_before
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.law import office_law
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.licences import with_ends
from ipchain.rights.lifecycle import Phase, State
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.view import Owners
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Assign, Recognise, Step
from ipchain.sentences.amounts import in_currency
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    join_clauses,
    join_with_and,
    make_literal_clause,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import EffectShown

_KEEP_IT_ALIVE = frozenset({"register", "extend", "renew", "restore", "pay"})

_Said = tuple[Sentence, bool]
"""What is said of one office, and whether it rests on an unverified fact."""


# ---- who owns it -----------------------------------------------------------------------------------


def owner(run: RunFacts, question: Question) -> Reply:
    """The value has the right and each division of it, with `record`, `in_law` by office, and `burdens`."""
    asked = _asked(run, question)
    if question.right not in run.law.rights:
        return _without_right(run, question, asked)
    family = _family(run, question.right)
    family = [one for one in family if one.part(OfficeId(question.at_office), run.day)] or family
    found = {one.id: _title(run, one, question.at_office) for one in family}
    told = [_within(run, one, family, found[one.id][1]) for one in family]
    sales = list({step.id: step for one in family for step in _sales(run, one)}.values())
    entered = [step for step in reversed(sales) if effects.is_told(run, step.id)]
    rows = {step.id: _at(run.effects[step.id], question.at_office) for step in entered}
    grounds = [ground for step in entered for ground in effects.grounds_of_effect(run, rows[step.id], step)]
    because = (
        *(clause for right, clause in (window.disagreements(run) if run.parts else ()) if right in found),
        *(clause for one in found for clause in items.challenges(run, one, ground="title")),
        *grounds[:1],
        *deadlines.earlier_receipts(run, question.right),
        *grounds[1:],
        *(rights.refusal(run, step) for step in sales if run.outcome(step.id) == "refused"),
    )
    steps = [step for one in found for step in _changed_by(run, one, lambda right, _: right.title.owners())]
    value = {name: title for name, (title, _) in found.items()}
    if not any(run.ruling(step.id) for step in sales):
        because = because or (question_clause("never-sold"),)
    elif question.right not in run.items:
        because = (*because, question_clause("edition-without-owners", edition=run.scenario.law.partition(" ")[0]))
    if any(step.verb == "license" for step in run.steps_on(question.right)):
        because = (*because, states.licensees_of(run, question.right))
    return Reply(asked, value, join_clauses(told), because, tuple(dict.fromkeys(steps)))


def _title(run: RunFacts, right: Right, at_office: str) -> tuple[dict[str, Any], Sentence]:
    record, shown = right.title.owners(), run.items.get(right.id)
    live = [part.office for part in _territorial(right, run.day, at_office) if part.is_live]
    # An edition before 2027-01 keeps no owner in law. Until a sale is handed in, it is the one on the record.
    is_unsold = not any(run.ruling(step.id) for step in _sales(run, right))
    known = (office for office in live if is_unsold and run.files[office].legal.is_known)
    found = dict(shown.owners_in_law) if shown else dict.fromkeys(known, record)
    in_law = {office: _in_law(run, right, found.get(office, ())) for office in live}
    burdens = [(sort, holder, at) for at, _, sort, holder, _ in (shown.interests if shown else ()) if at in live]
    value: dict[str, Any] = {
        "record": shares_of(record),
        "in_law": {office: one if isinstance(one, str) else shares_of(one) for office, one in in_law.items()},
        "burdens": [list(burden) for burden in burdens],
    }
    name = owners_of(run, record)
    doubted = {
        office
        for office in live
        if in_law[office] != "contested" and _was_sold(run, right) and owner_is_unverified(run, office, right.id)
    }
    if not live:
        said = question_clause(
            "owner-of-ended" if right.part(OfficeId(at_office), run.day) or not at_office else "owner-abroad",
            owners=name,
        )
    elif all(one == value["record"] for one in value["in_law"].values()) and not doubted:
        said = question_clause("owner-alike", owners=name)
    else:
        words = {
            office: (question_clause(one) if isinstance(one, str) else owners_of(run, one), office in doubted)
            for office, one in in_law.items()
        }
        said = question_clause(
            "owner-apart",
            owners=name,
            in_law=_by_office(run, words, "what-at", is_named=len(words) == 1 or len(set(words.values())) == 1),
        )
    subject = [
        question_clause(f"burden-{sort}", party=run.names.party(who), office=run.names.office(at))
        for sort, who, at in burdens
    ]
    return value, join_clauses(
        (said, question_clause("subject-to", burdens=join_with_and(subject)) if subject else None)
    )


def _in_law(run: RunFacts, right: Right, owners: Owners) -> Owners | str:
    """No owner is named while ledgers disagree, or one on the record or in law holds through a flawed sale."""
    holders = {party for party, _, _ in (*owners, *right.title.owners())}
    if run.parts and len(set(map(frozenset, window.owners_by_ledger(run, right.id).values()))) > 1:
        return "contested"
    for step in _sales(run, right) if run.flaws else ():
        stands = run.ruling(step.id) == "final" and not effects.is_undone(run, step)
        if isinstance(step.act, Assign) and stands and step.id in run.flaws and step.act.assignee in holders:
            return "contested"
    return owners or "unknown"


def _sales(run: RunFacts, right: Right) -> list[Step]:
    """Those of a right, and of the right of which it is a division."""
    names = dict.fromkeys((right.id.partition("/")[0], right.id))
    return [step for name in names for step in run.steps_on(name) if step.verb == "assign"]


def _was_sold(run: RunFacts, right: Right) -> bool:
    return any(effects.is_told(run, step.id) for step in _sales(run, right))


def _within(run: RunFacts, right: Right, family: Sequence[Right], said: Sentence) -> Sentence:
    """With the offices and the classes that tell a division from the others."""
    offices = {one.id: [part.office for part in _territorial(one, run.day)] for one in family}
    if any(one.scope != right.scope for one in family):
        said = question_clause("for-classes", classes=right.scope, count=len(right.scope), what=said)
    if offices[right.id] and any(some != offices[right.id] for some in offices.values()):
        said = question_clause("at-offices", offices=run.names.offices(offices[right.id]), what=said)
    return said


# ---- whether it is in force ------------------------------------------------------------------------


def status(run: RunFacts, question: Question) -> Reply:
    """The value has, by office: `is` (yes, no, not-yet, if-renewed, unknown), its `day`, and the `classes` left.

    Where goods were sold, it has the same of each of the `divisions`.
    """
    asked, name = _asked(run, question), question.right
    if name not in run.law.rights:
        return _without_right(run, question, asked)
    held = _held(run, name, question.at_office)
    found = {office: _standings(run, pairs) for office, pairs in held.items()}
    words = {office: (said, state_is_unverified(run, *held[office][0])) for office, (_, said) in found.items()}
    value = {office: one for office, (one, _) in found.items()}
    if not held:
        office = OfficeId(question.at_office)
        word = "unanswered" if run.law.rights[name].designation(office) else "not-there"
        value[office] = {"is": "not-yet" if word == "unanswered" else "no", "day": None, "classes": []}
        words[office] = (question_clause(word), False)
    steps = [step for step in run.steps_on(name) if question.at_office in {"", step.office} or step.verb == "extend"]
    because = (
        *(rights.of_late_refusals(run, step) for step in steps),
        *(
            clause
            for step in steps
            if step.verb in _KEEP_IT_ALIVE
            for clause in _refused(run, step, question.at_office)
        ),
        *duties.describe_defaults(run, name),
        *items.challenges(run, name),
        *items.uses(run, name),
        *(_ground_of_state(run, *pair) for pair in sorted(chain(*held.values()), key=lambda pair: pair[1].is_live)),
    )

    def facet(right: Right, on: date) -> object:
        parts = _territorial(right, on, question.at_office)
        return [(part.state, part.expires_on, right.classes_in(part)) for part in parts]

    said = _by_office(run, words, "at-what", is_named=bool(question.at_office) or len(words) == 1)
    return Reply(asked, value, said, _present(because), _changed_by(run, name, facet))


def _standings(run: RunFacts, pairs: Sequence[tuple[Right, RegisterPart]]) -> tuple[dict[str, Any], Sentence]:
    """The right and its divisions at one office. They are told apart only if they differ."""
    found = [(right, *_standing(run, right, part)) for right, part in pairs]
    (_, value, said), *others = found
    if any(one != said for *_, one in others):
        said = join_clauses(
            question_clause("for-classes", classes=it.scope, count=len(it.scope), what=one) for it, _, one in found
        )
    return value | ({"divisions": {right.id: one for right, one, _ in others}} if others else {}), said


def _standing(run: RunFacts, right: Right, part: RegisterPart) -> tuple[dict[str, Any], Sentence]:
    classes, on = right.classes_in(part) if part.is_live else (), None
    if not part.is_live:
        word, on, is_known = "no", right.for_part(part).ended_on(part), right.end(part).day is not None
        said = states.at_the_latest(
            question_clause("ended", state=part.state.value, day=format_date(on)), is_known=is_known
        )
    elif not run.files[part.office].legal.is_known:
        word, said = "unknown", question_clause("unknown")
    elif part.phase is Phase.PENDING:
        word, said = "not-yet", question_clause("not-yet", state=part.state.value)
    elif part.state is State.IN_GRACE and part.grace_until and part.expires_on:
        word, on = "if-renewed", day_before(part.grace_until)
        said = question_clause("if-renewed", day=format_date(on), ended=format_date(day_before(part.expires_on)))
    elif (on := right.last_day(part)) and on < run.day:
        # A register does not end a right while it is challenged.
        word, said = "unknown", question_clause("term-over-challenged", day=format_date(on))
    else:
        word = "yes"
        said = question_clause("in-force", day=format_date(on)) if on else question_clause("in-force-open")
        said = (
            question_clause("if-duties-done", what=said) if part.lapse and part.lapse.day <= (on or date.max) else said
        )
    if classes and classes != right.scope:
        said = question_clause("only-classes", what=said, classes=classes, count=len(classes))
    return {"is": word, "day": on and on.isoformat(), "classes": list(classes)}, said


def _ground_of_state(run: RunFacts, right: Right, part: RegisterPart) -> Sentence | None:
    rules = office_law(run.files[part.office].legal)
    if right.kind not in rules.kinds or not run.files[part.office].legal.is_known:
        return None
    if not part.is_live:
        return ground_of(run, periods.of_end(right, part, rules), is_of_act=False)
    is_pending, is_in_grace = part.phase is Phase.PENDING, part.state is State.IN_GRACE
    period = periods.to_oppose if is_pending else periods.to_renew if is_in_grace else periods.of_term
    return ground_of(run, period(right.kind, part, rules), is_of_act=is_pending or is_in_grace)


def _refused(run: RunFacts, step: Step, at_office: str = "") -> Iterator[Sentence]:
    """Who refused a step, and by which rule; nothing if this office did not."""
    if run.outcome(step.id) in {"refused", "partly"} and at_office in {"", *rights.refusers(run, step)}:
        yield rights.refusal(run, step)
        yield from rights.grounds_of_refusal(run, step)


# ---- from when it ranks, and when it is safe -------------------------------------------------------


def ranks_from(run: RunFacts, question: Question) -> Reply:
    """The value has the `day`, what became of a `claim`, and its place among the `rivals` with the same words."""
    right, filing = run.law.rights.get(question.right), run.names.filings.get(question.right)
    office = OfficeId(question.at_office or (filing.at_office if filing else right.origin if right else ""))
    asked = _asked(run, question, office)
    if right is None:
        return _without_right(run, question, asked)
    if not (held := _held(run, right.id, office)):
        return Reply(asked, None, question_clause("no-rank"))
    right, part = held[office][0]
    if not run.files[office].legal.is_known:
        return Reply(
            asked,
            "unknown",
            question_clause("unknown"),
            (question_clause("law-unknown", office=run.names.office(office)),),
        )
    # The claim of a filing counts at its own office. A designation has a priority if it ranks before its own day.
    since, basis = right.ranks_from(part), right.basis if office == right.origin else None
    claim = "lost" if basis and basis.lost else "counts" if basis or since < part.filed_on else ""
    rivals = {
        other: "before" if since < on else "behind" if since > on else "level"
        for other, on in _rivals(run, right, office)
    }
    places = (
        question_clause(f"rank-{place}", owners=owners_of(run, run.law.rights[other].title.owners()))
        for other, place in rivals.items()
    )
    is_priority = basis is None or basis.route == "priority" or basis.lost
    key = "from-day" if not claim else f"from-day-{claim}" if is_priority else "from-day-earlier"
    filings = [step for step in run.steps_on(right.id) if step.verb in {"register", "restore"}]
    because = (
        *(rights.days_of_claim(run, one) for one in run.claims if basis and one.right == right.id),
        *deadlines.earlier_receipts(run, right.id),
        rights.why_lost(run, right) if basis else None,
        *(ground_of(run, one) for step in filings if basis for one in grounds_of(run, step).values()),
        question_clause("ranks-by-filing")
        if claim != "counts"
        else None
        if basis
        else question_clause("ranks-by-origin"),
    )
    steps = _changed_by(run, right.id, lambda one, on: (there := one.part(office, on)) and one.ranks_from(there))
    value = {"day": since.isoformat(), "claim": claim, "rivals": rivals}
    said = join_clauses(
        (question_clause(key, day=format_date(since)), *places, None if part.is_live else question_clause("has-ended"))
    )
    return Reply(asked, value, said, _present(because), steps)


def _rivals(run: RunFacts, right: Right, office: OfficeId) -> Iterator[tuple[str, date]]:
    """The living marks of other owners with the same words and a common class, each with the day of its rank."""
    for other in run.namesakes[normalise_mark(right.words)] if right.words else ():
        is_alike = other.kind == right.kind and set(other.scope) & set(right.scope)
        is_rival = is_alike and set(other.title.owners()) != set(right.title.owners())
        if is_rival and (part := other.part(office, run.day)) and part.is_live:
            yield other.id, other.ranks_from(part)


def settles(run: RunFacts, question: Question) -> Reply:
    """The value has, by office, the day since which nobody can oppose; or open, ended, unknown."""
    asked, right = _asked(run, question), run.law.rights.get(question.right)
    if right is None:
        return _without_right(run, question, asked)
    value, words, because = {}, {}, []
    held = {office: pairs[0] for office, pairs in _held(run, right.id).items()}
    known = {office: one for office, (one, _) in held.items() if run.files[office].legal.is_known}
    lives = [life for office, one in known.items() for life in run.law.lives(one.id) if life.office == office]
    for life in sorted(lives, key=lambda life: (life.settled_on or "9999", life.office)):
        office, (state, since) = life.office, life.stays[-1]
        if not life.settled_on:
            value[office], said = "open", question_clause("still-open")
        elif rights.has_ended(state) and since <= life.settled_on:
            value[office], said = (
                "ended",
                question_clause("never-safe", state=state, days=max(0, _days(life.filed_on, since))),
            )
        else:
            days = _days(life.filed_on, life.settled_on)
            value[office], said = life.settled_on, question_clause("safe-after" if days else "safe-at-once", days=days)
        words[office] = (said, life.confidence == "unverified")
        rules, part = office_law(run.files[office].legal), held[office][1]
        if right.kind in rules.kinds and life.mode != "none":
            because.append(ground_of(run, periods.to_oppose(right.kind, part, rules)))
    for office in sorted(held.keys() - known.keys()):
        value[office], words[office] = "unknown", (question_clause("unknown"), False)
        because.append(question_clause("law-unknown", office=run.names.office(office)))
    order = (rights.when_opposed(run, right.id),) if lives else ()
    said = _by_office(run, words, "at-what")
    return Reply(asked, value, said, (*order, *because), _changed_by(run, right.id, _states))


def _days(first: str, last: str) -> int:
    return (date.fromisoformat(last) - date.fromisoformat(first)).days


def _states(right: Right, on: date) -> object:
    return [(part.office, part.state) for part in right.parts_on(on)]


# ---- where an act binds, and what is owed ----------------------------------------------------------


def legal_effect(run: RunFacts, question: Question) -> Reply:
    """The value has, by office: in-effect, no-effect, ended, contested or unknown."""
    step, office = run.steps[question.of], question.at_office
    facts = {"act": run.names.act(step), "day": format_date(run.day)}
    key = "protects" if step.verb == "extend" else "binds"
    asked = (
        question_clause(f"{key}-at", office=run.names.office(office), **facts)
        if office
        else question_clause(f"{key}-where", **facts)
    )
    heirs = [one for one in run.steps_naming(step.id) if isinstance(one.act, Recognise) and one.act.entry_of == step.id]
    shown = {row.office: row for one in (step, *heirs) for row in run.effects.get(one.id, ())}
    rows = _at(shown.values(), office)
    refusals = [clause for one in (step, *heirs) for clause in _refused(run, one)]
    refusals += [moves.of_crossing(run, one).first for one in heirs if run.parts and run.outcome(one.id) != "final"]
    if not rows and (step.verb, step.office, run.ruling(step.id)) == ("pledge", INTERNATIONAL_BUREAU, "final"):
        return Reply(asked, "unknown", question_clause("unknown"), (question_clause("pledge-at-wipo"),), (step.id,))
    silent = dict.fromkeys((one for one in _unanswered_at_sale(run, step, office) if one not in shown), "unknown")
    doubts = [question_clause("sold-unanswered", offices=run.names.offices(silent))] if silent else []
    if silent and not rows:
        return Reply(asked, silent, question_clause("unknown"), tuple(doubts), (step.id,))
    if not rows:
        is_known = run.law.is_known and run.ruling(step.id) and step.right in run.law.rights
        said = question_clause(("not-concerned" if office else "nowhere") if is_known else "unknown")
        said = question_clause("no-such-act") if run.results[step.id].due_us is None else said
        because = tuple(refusals) if run.law.is_known else (answer_clause("law-not-known"),)
        return Reply(asked, None if run.law.is_known else "unknown", said, because)
    value = {row.office: effects.standing(row) for row in rows} | silent
    if office:
        (row,) = rows
        since = row.since or dict(row.facts).get("on", "")
        said = question_clause(
            f"effect-{value[row.office]}", day=format_date(date.fromisoformat(since) if since else run.day)
        )
        said = answer_clause("unverified", what=said) if effect_is_unverified(row) else said
    else:
        groups: dict[str, list[Sentence]] = {
            word: [] for word in ("in-effect", "no-effect", "ended", "contested", "unknown")
        }
        for row in rows:
            groups[value[row.office]].append(run.names.marked(row.office, unverified=effect_is_unverified(row)))
        groups["unknown"] += map(run.names.office, silent)
        is_nowhere = set(value.values()) <= {"no-effect", "ended"}
        told = join_clauses(
            question_clause(f"where-{word}", offices=join_with_and(some)) for word, some in groups.items() if some
        )
        said = question_clause("nowhere-for", what=told) if is_nowhere else told
    records = (one for one in run.steps_on(step.right) if step.verb == "assign" and one.verb == "record")
    entered = (one for one in records if any(row.office == row.recorded_at == one.office for row in rows))
    steps = tuple(one.id for one in (step, *heirs, *entered) if run.ruling(one.id))
    rivals = tuple(dict.fromkeys(make_literal_clause(other) for row in rows for other in row.conflicts))
    conflict = [question_clause("conflicting", steps=join_with_and(rivals))] if rivals else []
    grounds = (*effects.grounds_of_effect(run, rows), *conflict, *doubts)
    refusal_decides = run.outcome(step.id) == "refused" and "in-effect" not in value.values()
    because = (*refusals, *grounds) if refusal_decides else (*grounds, *refusals)
    return Reply(asked, value, said, because, steps)


def _unanswered_at_sale(run: RunFacts, step: Step, at_office: str) -> list[OfficeId]:
    """The offices that were designated before a sale of the whole right, and took it only on a later day."""
    right, sold_on = run.law.rights.get(step.right), run.results[step.id].decided_on
    if (
        not (right and sold_on and isinstance(step.act, Assign))
        or step.act.territory
        or run.outcome(step.id) != "final"
    ):
        return []
    parts = (part for part in _territorial(right, run.day, at_office) if part.office != INTERNATIONAL_BUREAU)
    return [part.office for part in parts if part.is_live and part.filed_on <= sold_on < part.stays[0].since]


def owed(run: RunFacts, question: Question) -> Reply:
    """The value lists what the party `owes`, as creditor, amount (null: unknown) and currency, and has `overpaid`."""
    party, names = run.names.party(question.by), [question.right] if question.right else list(run.law.rights)
    asked = question_clause(
        "owed" if question.right else "owed-all",
        party=party,
        right=run.names.right(question.right),
        day=format_date(run.day),
    )
    if not run.law.is_known or any(name not in run.law.rights for name in names):
        return _without_right(run, question, asked)
    names = list(dict.fromkeys(one.id for name in names for one in _family(run, name)))
    accounts = [one for name in names for one in run.law.accounts(name) if question.by in one.debtors]
    owes = [(to, amount, one.currency) for one in accounts for to, amount in one.owed if amount != 0]
    overpaid = [(one.overpaid, one.currency) for one in accounts if one.overpaid]
    debts = [
        question_clause(
            "debt" if amount else "debt-unknown", amount=in_currency(amount or 0, currency), to=_creditor(run, to)
        )
        for to, amount, currency in owes
    ]
    too_much = [question_clause("overpaid", amount=in_currency(*one)) for one in overpaid]
    said = join_clauses(
        (join_with_and(debts) if debts else question_clause("nothing" if accounts else "nothing-played"), *too_much)
    )
    value = {"owes": list(map(list, owes)), "overpaid": list(map(list, overpaid))}
    steps = [step for name in names for step in _changed_by(run, name, _debts) if run.steps[step].verb != "register"]
    steps = [one.reference for one in accounts if one.reference in run.steps] + steps
    return Reply(asked, value, said, tuple(duties.explain_debt(run, accounts)), tuple(dict.fromkeys(steps)))


def _debts(right: Right, _: date) -> object:
    royalties = {one.royalty.licence for one in right.items.duties if one.royalty}
    return right.items.payments, [one.until for one in with_ends(right.licences) if one.entry in royalties]


def _creditor(run: RunFacts, name: str) -> Sentence:
    return run.names.office(name) if name in run.files else run.names.party(name)


# ---- what they share -------------------------------------------------------------------------------


def _asked(run: RunFacts, question: Question, office: str = "") -> Sentence:
    office = office or question.at_office
    where = question_clause("at", office=run.names.office(office)) if office else ""
    name = run.names.right if office else run.names.right_alone
    return question_clause(question.kind, right=name(question.right), where=where, day=format_date(run.day))


def _without_right(run: RunFacts, question: Question, asked: Sentence) -> Reply:
    if not run.law.is_known:
        return Reply(asked, "unknown", question_clause("unknown"), (answer_clause("law-not-known"),))
    filings = [step for step in run.steps_on(question.right) if step.verb == "register"]
    because = tuple(clause for step in filings for clause in _refused(run, step))
    return Reply(asked, None, question_clause("no-such-right"), because, tuple(step.id for step in filings))


def _family(run: RunFacts, name: str) -> list[Right]:
    """The right, and what was sold of it as rights of their own."""
    return [
        one for one in run.families.get(name.partition("/")[0], ()) if one.id == name or one.id.startswith(f"{name}/")
    ]


def _held(run: RunFacts, name: str, office: str = "") -> dict[OfficeId, list[tuple[Right, RegisterPart]]]:
    """By office: the parts of a right and of its divisions."""
    held: dict[OfficeId, list[tuple[Right, RegisterPart]]] = {}
    for right in _family(run, name):
        for part in _territorial(right, run.day, office):
            held.setdefault(part.office, []).append((right, part))
    return {at: pairs for at, pairs in held.items() if at != INTERNATIONAL_BUREAU} or held


def _territorial(right: Right, on: date, office: str = "") -> list[RegisterPart]:
    """The part at this office. Without one, all that have a territory, or else that at the International Bureau."""
    parts = list(right.parts_on(on))
    if office:
        return [part for part in parts if part.office == office]
    return [part for part in parts if part.office != INTERNATIONAL_BUREAU] or parts


def _at(rows: Iterable[EffectShown], office: str) -> list[EffectShown]:
    return [row for row in rows if office in {"", row.office}]


def _by_office(run: RunFacts, words: Mapping[OfficeId, _Said], key: str, *, is_named: bool = False) -> Sentence:
    """Offices with the same words stand together. One that `is_named` in the question is not named again."""
    if is_named:
        said, is_unverified = next(iter(words.values()))
        return answer_clause("unverified", what=said) if is_unverified else said
    groups: dict[Sentence, list[Sentence]] = {}
    for office, (said, is_unverified) in words.items():
        groups.setdefault(said, []).append(run.names.marked(office, unverified=is_unverified))
    return question_clause(
        f"{key}-all",
        clauses=tuple(question_clause(key, what=said, offices=join_with_and(some)) for said, some in groups.items()),
    )


def _changed_by(run: RunFacts, name: str, facet: Callable[[Right, date], object]) -> tuple[str, ...]:
    """The steps whose entries changed this facet of a right."""
    changes = (one for one in run.law.changes.get(name, ()) if one.entry.reference in run.steps)
    found = (one for one in changes if one.before is None or facet(one.before, one.day) != facet(one.after, one.day))
    return tuple(dict.fromkeys(one.entry.reference for one in found))


def _present(clauses: Iterable[Sentence | None]) -> tuple[Sentence, ...]:
    return tuple(filter(None, clauses))
