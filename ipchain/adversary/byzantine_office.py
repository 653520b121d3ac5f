"""A dishonest office: an honest one inside, and a mouth and ears that do not pass everything on as it is.

It keeps the four ways in of `ipchain.office.office.Office`. The honest office goes on thinking: it votes, keeps its
records and executes blocks; what leaves is looked at letter by letter, by each way to lie in turn. Whatever is said
otherwise leaves a `Lied` in the trace, which no office sees.

A *double* is a second office with the same key. As a twin it speaks to one half of the offices, and the first one to
the other half. Under amnesia it speaks in place of the first one, and begins again and again without its promises.
Whence: S. Bano and others, "Twins: BFT Systems Made Robust", OPODIS 2021.

Not here: when it begins and ends to lie (`ipchain.scenario_driver.faults`).
"""

from collections.abc import Callable, Sequence
from datetime import date
from typing import Final

from msgspec import Struct

from ipchain.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.adversary.catalogue import DECEITS, Double
from ipchain.consensus.catalogue import model_of
from ipchain.consensus.core import (
    NOTHING,
    Broadcast,
    CancelTimer,
    Effect,
    Message,
    Observe,
    Persist,
    Record,
    Send,
    SetTimer,
)
from ipchain.consensus.evidence import Evidence
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.office.equivocation_detector import COMPARE, Notes
from ipchain.office.messages import Relay
from ipchain.office.office import Office
from ipchain.office.state import Request
from ipchain.trace import QuorumReached
from ipchain.trace.events import Lied

BEAT: Final = "adversary:beat"
LATER: Final = "adversary:later:"
TWIN: Final = "adversary:twin:"

BEAT_US: Final[Micros] = 1 * SECOND
MEMORY_LASTS: Final = 3
"""After so many beats an office with amnesia forgets again."""

OpenDouble = Callable[[Callable[[Record], bool]], Office]
"""A second office with the same key, from those of the first one's durable records that it keeps."""


class Aside(Struct, frozen=True, array_like=True, gc=False, tag=265):
    """From the double of one liar to the double of another: each story has its own voices everywhere."""

    said: Struct


class ByzantineOffice:
    """Wraps an office. It behaves honestly until `behave` says otherwise."""

    def __init__(self, mind: AttackContext, open_double: OpenDouble) -> None:
        self._mind = mind
        self._honest = mind.honest
        self._open_double = open_double
        self._names: tuple[str, ...] = ()
        self._double: Office | None = None
        self._kind: Double = ""
        self._doubles = 0
        """How many there were: a timer of an earlier one means nothing to the next."""
        self._beats = 0
        self._later: dict[str, OutgoingMessage] = {}
        self._letters = 0

    def behave(self, now: Micros, behaviours: tuple[str, ...]) -> Sequence[Effect]:
        """From now on it lies in these ways, in their order; without any it is honest again."""
        was_lying, self._names = bool(self._names), behaviours
        kind: Double = next((DECEITS[name].double for name in behaviours if DECEITS[name].double), "")
        effects: list[Effect] = []
        if kind != self._kind:
            self._kind, self._double = kind, None
            if kind:
                effects += self._begin_double(now)
        if behaviours and not was_lying:
            effects.append(SetTimer(BEAT, BEAT_US))
        return effects

    # ---- inputs ----------------------------------------------------------------------------------

    def start(self, now: Micros) -> Sequence[Effect]:
        """Up, for the first time or again."""
        return self._told(now, self._honest.start(now))

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """A message from a member, as far as it wants to hear it. It takes no notes, and wants no proofs."""
        if isinstance(message, Notes | Evidence):
            return NOTHING
        if type(message) is Aside:
            if self._double is None:
                return NOTHING
            return self._told_by_double(now, self._double.receive(now, sender, message.said))
        mind = self._mind
        added: list[Effect] = []
        heard: Message | None = message
        for name in self._names:
            deceit = DECEITS[name]
            if deceit.hears is not None and heard is not None:
                before, heard = heard, deceit.hears(mind, sender, heard)
                if heard is not before:
                    added.append(Observe(Lied(mind.me, name, type(message).__name__, ())))
            if deceit.answers is not None:
                added += self._written(name, deceit.answers(mind, sender, message))
        if heard is None:
            return added
        effects: list[Effect] = []
        if self._double is None or self._is_for_first(sender, heard):
            effects += self._told(now, self._honest.receive(now, sender, heard))
        if self._double is not None and self._is_for_double(sender, heard):
            effects += self._told_by_double(now, self._double.receive(now, sender, heard))
        return [*effects, *added] if added or effects else NOTHING

    def hand_in(self, now: Micros, legal_date: date, reference: str, request: Request) -> Sequence[Effect]:
        """Somebody files at this office."""
        return self._told(now, self._honest.hand_in(now, legal_date, reference, request))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out: the honest office's, its double's, or one of the liar's own."""
        if timer == BEAT:
            return self._beat(now)
        if timer == COMPARE:
            return NOTHING
        if timer.startswith(LATER):
            letter = self._later.pop(timer)
            return (Send(letter.to, letter.message),)
        if timer.startswith(TWIN):
            mine = self._timer_of_double("")
            if self._double is None or not timer.startswith(mine):
                return NOTHING
            return self._told_by_double(now, self._double.timeout(now, timer.removeprefix(mine)))
        return self._told(now, self._honest.timeout(now, timer))

    # ---- what leaves -----------------------------------------------------------------------------

    def _told(self, now: Micros, effects: Sequence[Effect]) -> Sequence[Effect]:
        """What the honest office wants done, with other letters."""
        if not effects:
            return effects
        if not self._names:
            return [effect for effect in effects if not (type(effect) is Send and effect.to == self._mind.me)]
        told: list[Effect] = []
        for effect in effects:
            if isinstance(effect, Broadcast | Send):
                letters = [letter for letter in self._letters_of(effect) if self._first_speaks_to(letter.to)]
                told += self._changed(now, effect, letters)
            else:
                told.append(effect)
        return told

    def _letters_of(self, effect: Broadcast | Send) -> list[OutgoingMessage]:
        if isinstance(effect, Send):
            # One half may hear through others what the other half said, and answer it: nobody writes to itself.
            return [] if effect.to == self._mind.me else [OutgoingMessage(effect.to, effect.message)]
        return [OutgoingMessage(other, effect.message) for other in self._mind.others]

    def _changed(self, now: Micros, effect: Broadcast | Send, letters: Sequence[OutgoingMessage]) -> list[Effect]:
        """The letters after every way to lie, and what was not honest about them."""
        told: list[Effect] = []
        kind = type(effect.message).__name__
        first = letters
        for name in self._names:
            says = DECEITS[name].says
            if says is None or not letters:
                continue
            before, letters = letters, says(self._mind, now, letters)
            to = _touched(before, letters)
            if to:
                told.append(Observe(Lied(self._mind.me, name, kind, to)))
        if letters is first and len(first) == (1 if isinstance(effect, Send) else len(self._mind.others)):
            return [effect]
        return told + self._posted(letters)

    def _posted(self, letters: Sequence[OutgoingMessage]) -> list[Effect]:
        posted: list[Effect] = []
        for letter in letters:
            if letter.after_us:
                self._letters += 1
                timer = f"{LATER}{self._letters}"
                self._later[timer] = letter
                posted.append(SetTimer(timer, letter.after_us))
            else:
                posted.append(Send(letter.to, letter.message))
        return posted

    def _written(self, name: str, letters: Sequence[OutgoingMessage]) -> list[Effect]:
        """Letters that no honest office asked for."""
        if not letters:
            return []
        to = tuple(letter.to for letter in letters)
        return [Observe(Lied(self._mind.me, name, type(letters[0].message).__name__, to)), *self._posted(letters)]

    def _beat(self, now: Micros) -> Sequence[Effect]:
        if not self._names:
            return NOTHING
        effects: list[Effect] = [SetTimer(BEAT, BEAT_US)]
        self._beats += 1
        if self._kind == "amnesia" and self._beats % MEMORY_LASTS == 0:
            effects += self._begin_double(now)
        for name in self._names:
            adds = DECEITS[name].adds
            if adds is not None:
                effects += self._written(name, adds(self._mind, now))
        return effects

    # ---- the double ------------------------------------------------------------------------------

    def _begin_double(self, now: Micros) -> list[Effect]:
        forgotten = model_of(self._mind.settings).safety_records if self._kind == "amnesia" else ()
        self._double = self._open_double(lambda record: not isinstance(record, forgotten))
        self._doubles += 1
        lied = Observe(Lied(self._mind.me, self._kind, "", ()))
        return [lied, *self._told_by_double(now, self._double.start(now))]

    def _timer_of_double(self, timer: str) -> str:
        return f"{TWIN}{self._doubles}:{timer}"

    def _first_speaks_to(self, other: OfficeId) -> bool:
        if self._kind == "amnesia":
            return False
        return self._kind != "twins" or other in self._mind.liars or not self._mind.hears_the_other_story(other)

    def _double_speaks_to(self, other: OfficeId) -> bool:
        return self._kind != "twins" or other in self._mind.liars or self._mind.hears_the_other_story(other)

    def _is_for_first(self, sender: OfficeId, message: Message) -> bool:
        return type(message) is not Relay or self._first_speaks_to(sender) or self._kind == "amnesia"

    def _is_for_double(self, sender: OfficeId, message: Message) -> bool:
        if self._kind == "twins" and sender in self._mind.liars:
            return False
        return type(message) is not Relay or self._double_speaks_to(sender)

    def _aside(self, letter: OutgoingMessage) -> OutgoingMessage:
        is_ours = self._kind == "twins" and letter.to in self._mind.liars
        return letter._replace(message=Aside(letter.message)) if is_ours else letter

    def _told_by_double(self, now: Micros, effects: Sequence[Effect]) -> Sequence[Effect]:
        """Its records and events are its own affair; only what it says can be heard.

        But for a quorum that it counts: others may learn of the decision from it, with the proof.
        """
        told: list[Effect] = []
        for effect in effects:
            match effect:
                case Send() | Broadcast():
                    letters = [letter for letter in self._letters_of(effect) if self._double_speaks_to(letter.to)]
                    if letters and self._mind.is_for(effect.message, "proposal", "vote"):
                        to = tuple(letter.to for letter in letters)
                        told.append(Observe(Lied(self._mind.me, self._kind, type(effect.message).__name__, to)))
                    told += self._posted([self._aside(letter) for letter in letters])
                case SetTimer(timer, after_us):
                    told.append(SetTimer(self._timer_of_double(timer), after_us))
                case CancelTimer(timer):
                    told.append(CancelTimer(self._timer_of_double(timer)))
                case Observe(event) if type(event) is QuorumReached:
                    told.append(effect)
                case Persist() | Observe():
                    pass
                case _:
                    raise AssertionError(effect)
        return told


def _touched(before: Sequence[OutgoingMessage], after: Sequence[OutgoingMessage]) -> tuple[OfficeId, ...]:
    """Who gets something else than before, or nothing more."""
    if after is before:
        return ()
    kept = {id(letter) for letter in before} & {id(letter) for letter in after}
    return tuple(sorted({letter.to for letter in (*before, *after) if id(letter) not in kept}))
