"""The history of each right: how it stood at the end, and a table of its entries."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from ipchain.report.data.entry import NO_TERM, Details
from ipchain.report.data.rights import Entered, Life, Waiting
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Bullets,
    Content,
    Data,
    Facts,
    Finding,
    Heading,
    Paragraph,
    Span,
    Table,
    add_notes,
    badge,
)
from ipchain.report.page.story import doubted_steps, outcome_of
from ipchain.report.page.words import facts_of
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.translation import translated_message


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Nothing if no step names a right."""
    rights, doubted = run.rights, doubted_steps(run.answer)
    if not rights.lives:
        return
    yield Finding(_finding(rights.lives, rights.left_out, say))
    for number, life in enumerate(rights.lives, 1):
        title, anchor = life.words or life.id, f"right-{number}"
        if life.kind:
            title = say("called", kind=say(f"status.kind-{life.kind}"), name=title)
        yield Heading(AuthorText(title), anchor)
        yield Facts([(name, AuthorText(value)) for name, value in _facts(life, say)], "facts")
        if life.items:
            yield Bullets(life.items)
        yield _history(life, anchor, title, doubted, say)
        if life.left_out:
            yield Paragraph(say("left-out", count=life.left_out), "note")
    yield Paragraph(say("category-note"), "note")
    if rights.left_out:
        yield Paragraph(say("lives-left-out", count=rights.left_out), "note")
    if rights.others:
        yield Paragraph(say("others", count=rights.others), "note")


def _finding(lives: Sequence[Life], left_out: int, say: SectionLocalizer) -> str:
    """The owners at the end of the first two rights."""
    owned = (
        say("owned", name=life.words or life.id, owners=say.owners(life.owners))
        if life.owners
        else say("not-entered", name=life.words or life.id)
        for life in lives[:2]
    )
    more = len(lives[2:]) + left_out
    return say.sentences(*dict.fromkeys(owned), say("more", count=more) if more else "")


def _facts(life: Life, say: SectionLocalizer) -> Iterator[tuple[str, str]]:
    yield say("fact-id"), life.id
    if life.classes:
        yield say("fact-classes"), say.list(map(str, life.classes))
    for office, number in life.numbers:
        yield say("fact-number", office=say.office(office)), number
    if life.owners:
        yield say("fact-owner"), say.owners(life.owners)
        yield say("fact-licensees"), say.list(map(say.party, life.licensees)) or say("nobody")
    for state in dict.fromkeys(one.at_end for one in life.registers):
        offices = say.offices(one.office for one in life.registers if one.at_end == state)
        yield say("fact-status", status=say.status(state)), offices


def _history(life: Life, anchor: str, title: str, doubted: frozenset[str], say: SectionLocalizer) -> Table:
    """The entries, and between them the requests that left none."""

    def order(one: Entered | Waiting) -> tuple[int, ...]:
        if isinstance(one, Entered):
            return one.at_us, 0, one.height, one.index
        return one.decided_us or one.due_us or 0, 1

    events: list[Entered | Waiting] = [*life.entries, *life.waiting]
    events.sort(key=order)
    return Table(
        [say(f"head-{column}") for column in ("time", "office", "did", "result", "status", "position", "category")],
        [_entry(one, doubted, say) if isinstance(one, Entered) else _request(one, say) for one in events],
        anchor,
        say("caption", name=title),
        attributes=[{"class": f"row-{outcome_of(one.outcome)[1]}"} for one in events],
    )


def _entry(entry: Entered, doubted: frozenset[str], say: SectionLocalizer) -> Sequence[Content]:
    (key, tone), details = outcome_of(entry.outcome), entry.details
    did = say.sentences(
        action_said(entry.verb, details, say),
        say("with-confidential", offices=say.offices(details.readers)) if details.readers else "",
        say("signed-by-thief") if entry.contestable else "",
    )
    return (
        _when(say.date(entry.legal_date) if entry.legal_date else "", say.moment(entry.at_us)),
        say.office(entry.office),
        add_notes(
            say("attempt", did=did) if entry.outcome == "refused" else did,
            details.grounds and (say("grounds"), " ", _grounds(details.grounds, say)),
        ),
        add_notes((badge(tone, say(key)), say.doubt("unverified" if entry.step in doubted else "")), entry.reason_said),
        say.status(entry.after),
        say("position", height=entry.height, index=entry.index + 1),
        entry.category and Data(f"{entry.standard} {entry.category}"),
    )


def _request(one: Waiting, say: SectionLocalizer) -> Sequence[Content]:
    key, tone = outcome_of(one.outcome)
    at = one.due_us if one.decided_us is None else one.decided_us
    # A request without an entry has no facts, so only a sentence that needs none can describe it.
    keys = (name for name in (f"asked-{one.verb}", f"did-{one.verb}") if say.has(name))
    asked = say(next((name for name in keys if not facts_of(f"rights.{name}")), "did-other"))
    result = add_notes(badge(tone, say(key)), one.reason_said)
    return (
        _when("", "" if at is None else say.moment(at)),
        say.office(one.office),
        asked,
        result,
        "",
        say("no-position"),
        "",
    )


def _when(day: str, moment: str) -> Content:
    return Span(day, "time"), " ", Span(moment, "time note")


def action_said(verb: str, details: Details, say: SectionLocalizer) -> str:
    """An entry as a short sentence. Most verbs need only the key `did-<verb>`, and maybe `did-<verb>-classes`."""
    by, to = say.party(details.by), say.party(details.to)
    match verb:
        case "register":
            priority = details.priority_of and say("with-priority", right=details.priority_of)
            return say.sentences(say("did-register", party=by), priority)
        case "answer":
            return say("did-accept" if details.accepted else "did-decline")
        case "assign" if details.offices:
            everywhere = action_said(verb, replace(details, offices=()), say)
            return say.sentences(everywhere, say("only-at", offices=say.offices(details.offices)))
        case "assign" if details.share[0] != details.share[1] and not details.classes:
            return say("did-assign-share", party=by, to=to, share="{}/{}".format(*details.share))
        case "license":
            territory = say.offices(details.offices)
            licensed = say(
                "did-license-exclusive" if details.exclusive else "did-license", party=by, to=to, territory=territory
            )
            return say.sentences(
                licensed,
                "" if details.term == NO_TERM else say("with-term", term=_term(details, say)),
                details.amount and say("with-royalty", amount=details.amount),
            )
        case "pay":
            paid = say("did-pay", duty=details.duty)
            return say.sentences(paid, details.amount and say("with-amount", amount=details.amount))
        case "decide":
            return say("did-decide-for" if details.accepted else "did-decide-against")
        case _:
            key = f"did-{verb}-classes" if details.classes and say.has(f"did-{verb}-classes") else f"did-{verb}"
            if not say.has(key):
                return say("did-other")
            classes, offices = say.list(map(str, details.classes)), say.offices(details.offices)
            facts = {"party": by, "to": to, "classes": classes, "offices": offices}
            return say(key, **{name: facts[name] for name in facts_of(f"rights.{key}")})


def _term(details: Details, say: SectionLocalizer) -> str:
    counts = zip(("years", "months", "days"), details.term, strict=True)
    return say.list(say(unit, count=count) for unit, count in counts if count)


def _grounds(text: str, say: SectionLocalizer) -> Content:
    """The grounds of an entry are its author's, or a message that an office of the run wrote."""
    told = translated_message(text, say.language)
    return AuthorText(text) if told in {None, text} else told
