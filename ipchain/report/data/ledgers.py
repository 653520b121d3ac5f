"""The data of the page of several ledgers, stored as `data/ledgers.json`: first sheet, lanes, and the tables' rows."""

from collections.abc import Iterator
from functools import partial
from itertools import islice
from typing import Final, Literal

from msgspec import Struct, json
from msgspec.structs import replace

from ipchain.answers.model import StepLine
from ipchain.answers.moves import lies_entered
from ipchain.diagram.model import Diagram
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.packets import Journey
from ipchain.names import Micros
from ipchain.report.captions import caption_fault, caption_step
from ipchain.report.data.first_sheet import FirstSheet, gather_first_sheet
from ipchain.report.data.head import Named, gather_named
from ipchain.report.data.must_hold import MustHold, gather_must_hold
from ipchain.report.data.picture import Picture, gather_picture
from ipchain.report.data.story import Story, gather_story
from ipchain.report.data.title_places import Tone, title_places
from ipchain.report.provenance import reproduce_run
from ipchain.report.summary import Summary
from ipchain.scenario.completing.captions import purpose_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledger_promise, offices_abroad
from ipchain.scenario.sections.faults import Fault, KeyFault, RelayFault
from ipchain.scenario.sections.steps import Assign, License, Propose, Recognise, Register, Step, Vote
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import answer_clause, make_literal_clause, reason
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Sentence
from ipchain.sentences.visible_text import json_visible
from ipchain.trace import OnLedger, PacketSettled, ProofCarried, ProofRefused

FILE: Final = "data/ledgers.json"
FOLDER: Final = "ledgers"
"""Below it each ledger has a folder with its own page, summary, events and blocks."""

MOST_STEPS_DRAWN: Final = 40
_MOST_FAULTS_DRAWN: Final = 12
_MOST_TITLES_DRAWN: Final = 4


class Lane(Struct, frozen=True, kw_only=True):
    """One ledger."""

    name: str
    offices: tuple[LocalizedText, ...]
    promise: LocalizedText


class Mark(Struct, frozen=True, kw_only=True):
    """Something that happened on one ledger. `number` is that of its step, from 1; 0 for none.

    `peer` is the ledger from whose side it came, if any.
    """

    at_us: Micros
    ledger: str
    number: int
    label: LocalizedText
    is_refused: bool = False
    peer: str = ""


class Arrow(Struct, frozen=True, kw_only=True):
    """One packet, and its answer. Times are None for what never happened."""

    number: int
    sender: str
    receiver: str
    label: LocalizedText
    result: LocalizedText
    is_refused: bool
    sent_us: Micros
    taken_us: Micros | None
    settled_us: Micros | None


class Span(Struct, frozen=True, kw_only=True):
    """A fault of one ledger, or of the relayers between two; or who holds a title, and on which ledger.

    `word` is a fault in one or two words.
    """

    from_us: Micros
    until_us: Micros
    ledgers: tuple[str, ...]
    label: LocalizedText
    word: LocalizedText | None = None
    tone: Tone = "title"


class TitleRow(Struct, frozen=True, kw_only=True):
    """Who held the title to one right."""

    right: LocalizedText
    spans: tuple[Span, ...]


class StepRow(Struct, frozen=True, kw_only=True):
    """One step. `ledgers` is its own ledger, or the sender and the receivers."""

    say: LocalizedText
    ledgers: tuple[str, ...]
    became: LocalizedText


class LedgersData(Struct, frozen=True, kw_only=True):
    """Everything that the page shows. `language` is that of the page, `authors_language` that of the file."""

    schema: Literal["ipchain.ledgers/1"]
    language: Language
    authors_language: str
    summary: Summary
    command: str
    lanes: tuple[Lane, ...]
    marks: tuple[Mark, ...]
    arrows: tuple[Arrow, ...]
    faults: tuple[Span, ...]
    titles: tuple[TitleRow, ...]
    is_drawn_whole: bool
    steps: tuple[StepRow, ...]
    must_hold: MustHold
    diagram: Diagram | None = None
    named: Named | None = None
    story: Story | None = None
    picture: Picture | None = None
    first_sheet: FirstSheet | None = None


def as_json(data: LedgersData) -> bytes:
    """The bytes of the file: UTF-8, controls and direction marks as JSON escapes."""
    return json_visible(json.encode(data)) + b"\n"


def collect_ledgers_data(
    run: RunFacts, summary: Summary, language: Language, diagram: Diagram | None = None
) -> LedgersData:
    """The data of a run with several ledgers."""
    scenario = run.scenario
    numbers = {step.id: number for number, step in enumerate(scenario.steps[:MOST_STEPS_DRAWN], 1)}
    arrows = tuple(_arrows(run, numbers))
    faults = tuple(
        Span(
            from_us=one.from_us,
            until_us=one.until_us,
            ledgers=_struck(scenario, one.fault),
            label=caption_fault(one.fault, run.scenario, run.names),
            word=_word(one.fault, len(one.offices)).stored(),
        )
        for one in run.faults
    )
    titles = tuple(_titles(run))
    assert summary.answer is not None
    data = LedgersData(
        schema="ipchain.ledgers/1",
        language=language,
        authors_language=scenario.language,
        summary=summary,
        command=reproduce_run(summary, "scenario.yaml"),
        lanes=tuple(
            Lane(
                name=one.name,
                offices=tuple(run.names.office(code).stored() for code in one.offices),
                promise=ledger_promise(one.consensus, one.governance).stored(),
            )
            for one in scenario.ledgers
        ),
        marks=(
            *_marks(run, numbers, {arrow.number for arrow in arrows}),
            *_proofs_not_believed(run),
            *islice(_turns(run), _MOST_FAULTS_DRAWN),
        ),
        arrows=arrows,
        faults=faults[:_MOST_FAULTS_DRAWN],
        titles=titles[:_MOST_TITLES_DRAWN],
        is_drawn_whole=len(scenario.steps) <= MOST_STEPS_DRAWN
        and len(faults) <= _MOST_FAULTS_DRAWN
        and len(titles) <= _MOST_TITLES_DRAWN,
        steps=tuple(
            StepRow(say=caption_step(step, run.scenario, run.names), ledgers=_way(run, step), became=_became(run, line))
            for step, line in zip(scenario.steps, summary.answer.steps, strict=True)
        ),
        diagram=diagram,
        must_hold=gather_must_hold(run, summary),
    )
    return with_first_sheet(data, run)


def with_first_sheet(data: LedgersData, run: RunFacts) -> LedgersData:
    """The data with the picture and the rows, which an earlier release did not store."""
    story, answer = gather_story(run, data.summary), data.summary.answer
    picture, sheet = gather_picture(run, story, answer), gather_first_sheet(run, answer)
    return replace(data, named=gather_named(run.scenario), story=story, picture=picture, first_sheet=sheet)


def _became(run: RunFacts, line: StepLine) -> LocalizedText:
    """A refusal has its reason in words here; the terminal shows only the code."""
    code = run.results[line.step].reason
    return answer_clause("link-line-why", became=line.became, reason=reason(code)).stored() if code else line.became


def _word(fault: Fault, offices: int) -> Sentence:
    if isinstance(fault.what, RelayFault):
        return answer_clause(f"mark-relay-{fault.what.how}")
    if isinstance(fault.what, KeyFault):
        return answer_clause(f"mark-key-{fault.what.event}")
    return (
        answer_clause("mark-crash", count=offices)
        if fault.kind == "crash"
        else answer_clause("mark-partition" if fault.kind == "partition" else "mark-fault")
    )


def _struck(scenario: Scenario, fault: Fault) -> tuple[str, ...]:
    what = fault.what
    if isinstance(what, RelayFault):
        return next(link.between for link in scenario.links if link.id == what.link)
    return (fault.ledger,)


def _way(run: RunFacts, step: Step) -> tuple[str, ...]:
    if isinstance(step.act, Recognise):
        return run.steps[step.act.source].ledger, step.ledger
    abroad = set(offices_abroad(step, run.scenario))
    peers = {link.peer_of(step.ledger) for link in run.scenario.links if step.ledger in link.between}
    peers -= {run.scenario.registry} if len(peers) > 1 else set()
    return step.ledger, *(one.name for one in run.scenario.ledgers if one.name in peers and abroad & set(one.offices))


_RESULTS: Final = {
    ("decision", "mark-entered-by", ""): "mark-followed",
    ("decision", "mark-refused-by", "votes-not-enough-here"): "mark-too-few",
    ("key", "mark-entered-by", ""): "mark-key-ends",
}


def _arrows(run: RunFacts, numbers: dict[str, int]) -> Iterator[Arrow]:
    links = {link.id: link for link in run.scenario.links}
    for one in run.journeys:
        if (one.step not in numbers and not _is_revocation(one)) or one.sent.kind == "holder":
            continue
        receiver = links[one.sent.link].peer_of(one.sender)
        office = run.names.office(one.sent.to_office) if one.sent.to_office else make_literal_clause(receiver)
        key = "mark-unanswered" if one.taken_at is None else "mark-refused-by" if one.reason else "mark-entered-by"
        yield Arrow(
            number=numbers.get(one.step, 0),
            sender=one.sender,
            receiver=receiver,
            label=answer_clause("mark-revocation" if _is_revocation(one) else f"mark-packet-{one.sent.kind}").stored(),
            result=answer_clause(
                _RESULTS.get((one.sent.kind, key, one.reason), key), office=office, code=one.reason
            ).stored(),
            is_refused=bool(one.reason),
            sent_us=one.sent_at,
            taken_us=one.taken_at,
            settled_us=one.settled_at if one.taken_at is not None and one.settled_as == one.reason else None,
        )


def _is_revocation(one: Journey) -> bool:
    return one.sent.kind == "key" and one.sent.reference.endswith("/revoked")


def _marks(run: RunFacts, numbers: dict[str, int], with_arrow: set[int]) -> Iterator[Mark]:
    """A mark for each step that was decided and sent no packet."""
    for name, number in numbers.items():
        step, decided = run.steps[name], run.results[name]
        if number in with_arrow or (at := decided.decided_us) is None:
            continue
        is_refused = decided.outcome in {"refused", "invalid"}
        label = (
            answer_clause("mark-refused", number=number, what=_short(run, step), code=decided.reason)
            if is_refused
            else _short(run, step)
        )
        label = answer_clause("mark-thief", what=label) if step.by_thief and not is_refused else label
        yield Mark(at_us=at, ledger=_way(run, step)[0], number=number, label=label.stored(), is_refused=is_refused)


def _short(run: RunFacts, step: Step) -> Sentence:
    """A step in a few words."""
    act = step.act
    if isinstance(act, Register):
        return answer_clause("mark-filed", right=run.names.right(act.right))
    if isinstance(act, License):
        return answer_clause("mark-licence", party=run.names.party(act.licensee))
    if isinstance(act, Assign):
        return answer_clause("mark-sale", party=run.names.party(act.assignee))
    if isinstance(act, Propose):
        return make_literal_clause(run.names.written(partial(purpose_of, act.content)))
    if isinstance(act, Vote) and run.outcome(step.id) != "refused":
        count = sum(choice == "yes" for _, choice in act.ballots)
        return answer_clause("mark-vote", count=count, outcome=run.outcome(step.id))
    if step.verb == "freeze":
        return answer_clause("mark-freeze", office=run.names.office(getattr(act, "at_office", "")))
    return answer_clause("mark-verb", verb=step.verb)


def _proofs_not_believed(run: RunFacts) -> Iterator[Mark]:
    """One mark for each end of a link that refused forged proofs, where it did so first."""
    forged = {(one.ledger, one.reference) for _, one in run.events(ProofCarried) if one.how not in {"true", "repeated"}}
    links = {link.id: link for link in run.scenario.links}
    times: dict[tuple[str, str], list[Micros]] = {}
    for at, event in run.events(OnLedger):
        if type(event.seen) is ProofRefused and (event.ledger, event.seen.reference) in forged:
            times.setdefault((event.ledger, links[event.seen.link].peer_of(event.ledger)), []).append(at)
    for (ledger, peer), moments in times.items():
        yield Mark(
            at_us=moments[0],
            ledger=ledger,
            number=0,
            label=answer_clause("mark-forged", count=len(moments)).stored(),
            is_refused=True,
            peer=peer,
        )


def _turns(run: RunFacts) -> Iterator[Mark]:
    """A mark where a lie was entered, where a link stopped, and where a title was taken back without an answer."""
    for at, ledger, _ in lies_entered(run):
        yield Mark(at_us=at, ledger=ledger, number=0, label=answer_clause("mark-false-list").stored(), is_refused=True)
    for at, event in run.events(OnLedger):
        seen = event.seen
        if type(seen) is ProofRefused and seen.reason == "two-stories":
            yield Mark(
                at_us=at, ledger=event.ledger, number=0, label=answer_clause("mark-stopped").stored(), is_refused=True
            )
        elif type(seen) is PacketSettled and seen.reason and not seen.signers:
            label = answer_clause("mark-lapsed", code=seen.reason)
            yield Mark(at_us=at, ledger=event.ledger, number=0, label=label.stored(), is_refused=True)


def _titles(run: RunFacts) -> Iterator[TitleRow]:
    for right, places in title_places(run):
        ends = [*(at for at, *_ in places[1:]), run.end_us]
        spans = tuple(
            Span(from_us=at, until_us=until, ledgers=ledgers, label=label.stored(), tone=tone)
            for (at, tone, ledgers, label), until in zip(places, ends, strict=True)
        )
        yield TitleRow(right=run.names.right(right).stored(), spans=spans)
