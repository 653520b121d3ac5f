"""The history of each right: a timeline of its owners and statuses, and a table of its entries."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from ipchain.names import Micros
from ipchain.report.data.entry import NO_TERM, Details
from ipchain.report.data.localized import LocalizedText
from ipchain.report.data.rights import Entered, Life, Waiting
from ipchain.report.data.run import RunData
from ipchain.report.page.names import KINDS, DisplayNames, phase, status
from ipchain.report.page.story import OUTCOMES
from ipchain.report.page.time_bar import Bar, fitting
from ipchain.report.page.words import Words
from ipchain.report.visible_text import visible_text

_LANE: Final = 34
_LEFT, _RIGHT = 176, 944
_SIZE = 13


@dataclass(frozen=True, slots=True)
class Span:
    """A stretch of a lane: `look` is a phase of a right, or `owner-0`, `owner-1` by turns."""

    x: int
    width: int
    look: str
    label: str


@dataclass(frozen=True, slots=True)
class Point:
    """An entry on the lane of the register it is about."""

    x: int
    y: int
    tone: str


@dataclass(frozen=True, slots=True)
class Lane:
    """A name and its stretches; `y` is its middle."""

    y: int
    label: str
    spans: tuple[Span, ...]


@dataclass(frozen=True, slots=True)
class Strip:
    """The drawing; all figures in its units."""

    height: int
    left: int
    right: int
    axis: int
    lanes: tuple[Lane, ...]
    points: tuple[Point, ...]
    ticks: tuple[tuple[int, str], ...]
    summary: str


def strip_of(life: Life, until: Micros, words: Words, called: DisplayNames) -> Strip:
    """The lanes of one right in a run that ended at `until`."""
    bar = Bar(_LEFT, _RIGHT, max(1, until))
    names = [called.owners(owners) for _, owners in life.owned]
    turns = [f"owner-{turn % 2}" for turn in range(len(names))]
    owned = [(at, look, name) for (at, _), look, name in zip(life.owned, turns, names, strict=True)]
    lanes = [_lane(0, words.say("rights.lane-owner"), owned, bar)]
    middle = {}
    for register in life.registers:
        middle[register.office] = _middle(len(lanes))
        spans = [(at, phase(state), status(state, words)) for at, state in register.statuses]
        lanes.append(_lane(len(lanes), called.office(register.office), spans, bar))
    axis = _middle(len(lanes)) - _LANE // 2 + 4
    return Strip(
        height=axis + 24,
        left=_LEFT,
        right=_RIGHT,
        axis=axis,
        lanes=tuple(lanes),
        points=tuple(_points(life, middle, bar)),
        ticks=tuple((bar.x(tick), words.time(tick)) for tick in bar.ticks(8)),
        summary=_summary(life, names, words, called),
    )


def _middle(lane: int) -> int:
    return 20 + _LANE * lane


def _lane(number: int, label: str, changes: Sequence[tuple[Micros, str, str]], bar: Bar) -> Lane:
    # A right whose filing was refused never had an owner: a lane without stretches.
    ends = [*(at for at, _, _ in changes[1:]), bar.until_us] if changes else []
    spans = []
    for (at, look, said), end in zip(changes, ends, strict=True):
        x, width = bar.x(at), max(2, bar.x(end) - bar.x(at))
        spans.append(Span(x, width, look, fitting(visible_text(said), _SIZE, width - 12)))
    return Lane(_middle(number), fitting(visible_text(label), _SIZE, _LEFT - 16), tuple(spans))


def _points(life: Life, middle: dict[str, int], bar: Bar) -> Iterator[Point]:
    for entry in life.entries:
        if entry.office in middle:
            yield Point(bar.x(entry.at_us), middle[entry.office], "stop" if entry.outcome == "refused" else "good")


def _summary(life: Life, names: Sequence[str], words: Words, called: DisplayNames) -> str:
    """The text alternative of the drawing."""
    if not life.entries:
        return words.say("rights.drawn-nothing")
    owners = words.say("rights.then").join(dict.fromkeys(names)) or words.say("rights.nobody")
    ends = words.list(
        words.say("rights.ends-as", office=called.office(one.office), status=status(one.at_end, words))
        for one in life.registers
    )
    return words.say("rights.drawn", owners=owners, ends=ends)


@dataclass(frozen=True, slots=True)
class Row:
    """One entry, or one request that left no entry."""

    time: str
    position: str
    day: str
    office: str
    code: str
    did: str
    grounds: str
    tone: str
    result: str
    because: LocalizedText | None
    status: str
    category: str


@dataclass(frozen=True, slots=True)
class RightView:
    """One right. `facts` say what it is and how it stood at the end."""

    anchor: str
    title: str
    facts: tuple[tuple[str, str], ...]
    strip: Strip
    rows: tuple[Row, ...]
    left_out: int


@dataclass(frozen=True, slots=True)
class View:
    """The rights of the story. `left_out` and `others` are counts of those that are not told."""

    lives: tuple[RightView, ...]
    left_out: int
    others: int


def shows(dossier: RunData, words: Words) -> View | None:
    """The histories; None if no step names a right."""
    rights = dossier.rights
    if not rights.lives:
        return None
    called = DisplayNames(dossier.head, words)
    until = dossier.head.ended_at_us
    lives = tuple(
        _describe(life, f"right-{number}", strip_of(life, until, words, called), words, called)
        for number, life in enumerate(rights.lives, 1)
    )
    return View(lives, rights.left_out, rights.others)


def _describe(life: Life, anchor: str, strip: Strip, words: Words, called: DisplayNames) -> RightView:
    kind = KINDS.get(life.kind)
    title = life.words or life.id
    rows = [(entry.at_us, 0, entry.height, entry.index, _entry(entry, words, called)) for entry in life.entries]
    waiting = enumerate(life.waiting)
    rows += [(one.decided_us or one.due_us or 0, 1, 0, place, _waited(one, words, called)) for place, one in waiting]
    return RightView(
        anchor=anchor,
        title=title if kind is None else words.say("rights.called", kind=words.say(kind), name=title),
        facts=tuple(_facts(life, words, called)),
        strip=strip,
        rows=tuple(row for *_, row in sorted(rows, key=lambda one: one[:4])),
        left_out=life.left_out,
    )


def _facts(life: Life, words: Words, called: DisplayNames) -> Iterator[tuple[str, str]]:
    yield words.say("rights.fact-id"), life.id
    if life.classes:
        yield words.say("rights.fact-classes"), words.list(map(str, life.classes))
    for office, number in life.numbers:
        yield words.say("rights.fact-number", office=called.office(office)), number
    if life.owners:
        yield words.say("rights.fact-owner"), called.owners(life.owners)
        licensees = words.list(map(called.party, life.licensees))
        yield words.say("rights.fact-licensees"), licensees or words.say("rights.nobody")


def _entry(entry: Entered, words: Words, called: DisplayNames) -> Row:
    key, tone = OUTCOMES.get(entry.outcome, OUTCOMES[""])
    did = _action_text(entry.verb, entry.details, words, called)
    if entry.details.readers:
        readers = called.offices(entry.details.readers)
        did = words.sentences(did, words.say("rights.with-confidential", offices=readers))
    if entry.contestable:
        did = words.sentences(did, words.say("rights.signed-by-thief"))
    return Row(
        time=words.moment(entry.at_us),
        position=words.say("rights.position", height=entry.height, index=entry.index + 1),
        day="" if entry.legal_date is None else words.date(entry.legal_date),
        office=called.office(entry.office),
        code=entry.office,
        did=words.say("rights.attempt", did=did) if entry.outcome == "refused" else did,
        grounds=entry.details.grounds,
        tone=tone,
        result=words.say(key),
        because=entry.reason_said,
        status=status(entry.after, words),
        category=f"{entry.standard} {entry.category}" if entry.category else "",
    )


def _waited(one: Waiting, words: Words, called: DisplayNames) -> Row:
    key, tone = OUTCOMES.get(one.outcome, OUTCOMES[""])
    at = one.due_us if one.decided_us is None else one.decided_us
    return Row(
        time="" if at is None else words.moment(at),
        position="",
        day="",
        office=called.office(one.office),
        code=one.office,
        did=words.say(_ASKED.get(one.verb, "rights.did-other")),
        grounds="",
        tone=tone,
        result=words.say(key),
        because=one.reason_said,
        status="",
        category="",
    )


_ASKED: Final[Mapping[str, str]] = {
    "register": "rights.asked-register",
    "extend": "rights.asked-extend",
    "assign": "rights.asked-assign",
    "record": "rights.did-record",
    "license": "rights.asked-license",
    "renew": "rights.did-renew",
    "surrender": "rights.did-surrender",
    "correct": "rights.did-correct",
    "oppose": "rights.asked-oppose",
    "freeze": "rights.did-freeze",
    "certify": "rights.did-certify",
    "verify": "rights.did-verify",
    "disclose": "rights.did-disclose",
    "query": "rights.did-query",
}
"""The keys for requests that have no entry to take details from."""

_PLAIN: Final[Mapping[str, str]] = {
    "record": "rights.did-record",
    "renew": "rights.did-renew",
    "surrender": "rights.did-surrender",
    "correct": "rights.did-correct",
    "freeze": "rights.did-freeze",
    "unfreeze": "rights.did-unfreeze",
}


def _action_text(verb: str, details: Details, words: Words, called: DisplayNames) -> str:
    """An entry as a short sentence, made from its facts."""
    by, to = called.party(details.by), called.party(details.to)
    match verb:
        case "register":
            said = words.say("rights.did-register", party=by)
            if details.priority_of:
                said = words.sentences(said, words.say("rights.with-priority", right=details.priority_of))
            return said
        case "extend":
            return words.say("rights.did-extend", offices=called.offices(details.offices))
        case "answer":
            return words.say("rights.did-accept" if details.accepted else "rights.did-decline")
        case "assign":
            return _assigned(details, by, to, words)
        case "license":
            return _licensed(details, by, to, words, called)
        case "oppose":
            return words.say("rights.did-oppose", party=by)
        case "decide":
            return words.say("rights.did-decide-for" if details.accepted else "rights.did-decide-against")
        case _:
            return words.say(_PLAIN.get(verb, "rights.did-other"))


def _assigned(details: Details, by: str, to: str, words: Words) -> str:
    part, whole = details.share
    if details.classes:
        classes = words.list(map(str, details.classes))
        return words.say("rights.did-assign-classes", party=by, to=to, classes=classes)
    if part != whole:
        return words.say("rights.did-assign-share", party=by, to=to, share=f"{part}/{whole}")
    return words.say("rights.did-assign", party=by, to=to)


_SPANS: Final = (("rights.year", "rights.years"), ("rights.month", "rights.months"), ("rights.day", "rights.days"))
"""The singular and plural keys for the units of a term."""


def _licensed(details: Details, by: str, to: str, words: Words, called: DisplayNames) -> str:
    key = "rights.did-license-exclusive" if details.exclusive else "rights.did-license"
    said = words.say(key, party=by, to=to, territory=called.offices(details.offices))
    if details.term == NO_TERM:
        return said
    named = zip(_SPANS, details.term, strict=True)
    term = words.list(words.say(one if count == 1 else many, count=count) for (one, many), count in named if count)
    return words.sentences(said, words.say("rights.with-term", term=term))
