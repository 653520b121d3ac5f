"""Finds the offices that could not vote because their store had lost data or was unconfirmed, and what each needs."""

from collections.abc import Iterable, Iterator
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct
from msgspec.structs import asdict, replace

from ipchain.checkers.timeline import ACTIONS, Quarantine
from ipchain.checkers.verdict import TimedEvent, observation_sentence
from ipchain.consensus.catalogue import MODELS
from ipchain.identity.purposes import KeyRole
from ipchain.names import OfficeId
from ipchain.recovery.diagnosis import Action
from ipchain.scenario.model import Scenario
from ipchain.sentences.sentence import Sentence
from ipchain.trace import DecisionEnacted, KeyChanged, LeaderChosen, OfficeStarted, StoreOpened, Trace
from ipchain.trace.events import NEW_STORE, OfficeStopped, PeersAwaited

_REMEDIES: Final = {
    "records": "no-vote.lacks-records",
    "key-and-store": "no-vote.lacks-key-and-store",
    "store": "no-vote.lacks-store",
}


class LostVote(Struct, frozen=True):
    """An office without a vote, until the end of the run or until it got a new store."""

    office: OfficeId
    since_us: int
    until_us: Annotated[int | None, Meta(description="when it got a new store; null: never")]
    found: Annotated[str, Meta(description="the state of its store, such as set-back or witness-missing")]
    lacks: Annotated[Literal["records", "key-and-store", "store"], Meta(description="what it needs to vote again")]


def lost_votes(records: Iterable[TimedEvent]) -> tuple[LostVote, ...]:
    """The lost votes of a run, by office and time. A store that repaired itself is left out."""
    quarantine = Quarantine()
    current: dict[OfficeId, LostVote] = {}
    ended: list[LostVote] = []
    known_keys = {""}
    for now, event in records:
        if type(event) is KeyChanged and event.role == KeyRole.CONSENSUS.value and event.new not in known_keys:
            known_keys.add(event.new)
            if event.owner in current and current[event.owner].lacks == "key-and-store":
                current[event.owner] = replace(current[event.owner], lacks="store")
        elif type(event) is StoreOpened or type(event) is OfficeStarted:
            quarantine.observe(event)
            office, lost = event.office, current.get(event.office)
            if office not in quarantine:
                current.pop(office, None)
                if lost and type(event) is StoreOpened and event.row == NEW_STORE:
                    ended.append(replace(lost, until_us=now))
            elif type(event) is StoreOpened and (lost is None or lost.found != event.row):
                repairable = ACTIONS.get(event.row) is Action.REPAIR
                since = lost.since_us if lost else now
                current[office] = LostVote(office, since, None, event.row, "records" if repairable else "key-and-store")
    return tuple(sorted((*ended, *current.values()), key=lambda lost: (lost.office, lost.since_us)))


def _waits(trace: Trace) -> Iterator[Sentence]:
    """For each office, the wait that lasted to the end of the run, or else its longest."""
    waiting: dict[OfficeId, tuple[int, PeersAwaited]] = {}
    ended: list[tuple[int, int, PeersAwaited]] = []
    for now, event in trace.only(PeersAwaited, OfficeStarted, OfficeStopped):
        assert isinstance(event, PeersAwaited | OfficeStarted | OfficeStopped)
        since, wait = waiting.pop(event.office, (now, None))
        if isinstance(event, PeersAwaited):
            waiting[event.office] = since, event
        elif wait:
            ended.append((now - since, now, wait))
    ended.sort(key=lambda one: one[0])
    said = {
        wait.office: observation_sentence("no-vote.waited", until=until, **asdict(wait)) for _, until, wait in ended
    }
    said |= {office: observation_sentence("no-vote.waits", **asdict(wait)) for office, (_, wait) in waiting.items()}
    return (said[office] for office in sorted(said))


def lost_vote_notices(scenario: Scenario, trace: Trace, lost: tuple[LostVote, ...]) -> Iterator[Sentence]:
    """One sentence per office that waited for peers and per lost vote, and one if the other members cannot decide."""
    yield from _waits(trace)
    for one in lost:
        if one.until_us is None:
            remedy = observation_sentence(_REMEDIES[one.lacks])
            yield observation_sentence(
                "no-vote.since", office=one.office, since=one.since_us, found=one.found, remedy=remedy
            )
        else:
            yield observation_sentence(
                "no-vote.until", office=one.office, since=one.since_us, until=one.until_us, found=one.found
            )
    silent = {one.office for one in lost if one.until_us is None}
    if not silent:
        return
    consensus = scenario.consensus
    model, members = MODELS[consensus.model], consensus.members
    if model.rests_on_one(len(members)):
        if any(type(event) is LeaderChosen and event.office in silent for _, event in trace.compact):
            yield observation_sentence("no-vote.hub")
    elif not any(type(event) is DecisionEnacted for _, event in trace.compact):  # a decision may change the members
        left = [one for one in scenario.offices if one.code in members and one.code not in silent]
        if sum(map(consensus.power_of, left)) < model.quorum(sum(scenario.powers)):
            yield observation_sentence("no-vote.no-quorum", left=len(left), members=len(members))
