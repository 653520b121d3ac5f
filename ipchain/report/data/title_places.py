"""Where each title was during a run with several ledgers: on one ledger, on its way, or in two places."""

from collections.abc import Iterator
from typing import Literal

from msgspec import Struct, field

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import Micros
from ipchain.rights.acts import kind_of
from ipchain.sentences.clauses import answer_clause, join_with_and, make_literal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.trace import EntryExecuted, OnLedger, PacketSent, PacketSettled, PacketTaken

Tone = Literal["title", "on-its-way", "doubled"]

Place = tuple[Micros, Tone, tuple[str, ...], Sentence]
"""From when, how it is drawn, on which ledgers, and in words."""


class _Title(Struct):
    owners: Sentence
    ledgers: list[str] = field(default_factory=list)
    packets: set[str] = field(default_factory=set)
    """Those that are on their way."""
    awaited: dict[str, str] = field(default_factory=dict)
    """By ledger: the packet whose refusal would bring the title back."""

    def follow(self, ledger: str, seen: PacketSent | PacketTaken | PacketSettled) -> None:
        if isinstance(seen, PacketSent):
            self.ledgers = [one for one in self.ledgers if one != ledger]
            self.packets.add(seen.packet)
            self.awaited[ledger] = seen.packet
        elif isinstance(seen, PacketSettled) or not seen.reason:
            self.packets.discard(seen.packet)
            if isinstance(seen, PacketTaken) or (seen.reason and self.awaited.get(ledger) == seen.packet):
                self.awaited.pop(ledger, None)
                self.ledgers.append(ledger)

    def place(self, at: Micros) -> Place:
        ledgers = tuple(self.ledgers)
        if len(ledgers) + len(self.packets) > 1:
            places = (*map(make_literal_clause, ledgers), *(answer_clause("mark-on-its-way") for _ in self.packets))
            return at, "doubled", ledgers, answer_clause("mark-two-titles", places=join_with_and(places))
        if ledgers:
            return at, "title", ledgers, answer_clause("mark-title", ledger=ledgers[0], owners=self.owners)
        return (
            (at, "on-its-way", (), answer_clause("mark-on-its-way"))
            if self.packets
            else (at, "doubled", (), answer_clause("mark-lost"))
        )


def title_places(run: RunFacts) -> Iterator[tuple[str, list[Place]]]:
    """Each right with its places in turn. A filing, a sale and each turn of a move begins one."""
    titles: dict[str, _Title] = {}
    places: dict[str, list[Place]] = {}
    for at, event in run.events(OnLedger):
        seen = event.seen
        if type(seen) is EntryExecuted and kind_of(seen.verb).moves_title and seen.outcome in TAKES_EFFECT:
            owners = join_with_and(run.names.party(party) for party, _, _ in seen.owners)
            titles.setdefault(seen.right, _Title(owners, [event.ledger])).owners = owners
        elif (
            isinstance(seen, PacketSent | PacketTaken | PacketSettled) and seen.kind == "title" and seen.right in titles
        ):
            titles[seen.right].follow(event.ledger, seen)
        else:
            continue
        known, place = places.setdefault(seen.right, []), titles[seen.right].place(at)
        if not known or known[-1][1:] != place[1:]:
            known.append(place)
    yield from places.items()
