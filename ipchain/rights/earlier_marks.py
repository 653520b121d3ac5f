"""Finds the earlier mark that conflicts with a later one in the same register.

Two marks conflict if they have the same words and a common Nice class, and the earlier one is live and has an owner
who does not own the later one. Case, spacing and Unicode form do not matter; marks without words never conflict.
A mark ranks from its filing date, or from its priority date (Paris Convention Art. 4B).

Not here: similar words or goods, consent, and marks in other registers.
"""

import sys
from collections.abc import Callable, Container, Iterator
from datetime import date
from unicodedata import normalize

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights.legal_profile import Kind
from ipchain.rights.right import Right

EXAMINED = "registers.trade-mark.examination.earlier_marks"
"""The fact that an office refuses a mark for an earlier one of its own motion."""


class MarkIndex:
    """The marks in the registers of `offices`, by words. `find` returns the current value of a right.

    Most words belong to one mark, which costs one dictionary entry. Further marks are grouped by register, class and
    owners, so that a search skips the applicant's own marks at once. A search removes the outdated entries it meets.
    """

    __slots__ = ("_find", "_first", "_further", "_offices")

    def __init__(self, offices: Container[OfficeId], find: Callable[[RightId], Right | None]) -> None:
        self._offices = offices
        self._find = find
        self._first: dict[str, RightId] = {}
        self._further: dict[tuple[str, OfficeId, int], dict[frozenset[PartyId], list[RightId]]] = {}

    def add(self, right: Right) -> None:
        """Index a new or changed right."""
        if not right.words or right.kind is not Kind.TRADE_MARK:
            return
        named = (*(part.office for part in right.parts), *(asked.office for asked in right.awaiting))
        offices = [office for office in named if office in self._offices]
        # Interned, so that the replicas of a simulation share the text.
        words = sys.intern(normalise_mark(right.words)) if offices else ""
        if not words or self._first.setdefault(words, right.id) == right.id:
            return
        for office in offices:
            for number in right.scope:
                names = self._further.setdefault((words, office, number), {}).setdefault(_owners(right), [])
                if names[-1:] != [right.id]:
                    names.append(right.id)

    def earlier(self, later: Right, office: OfficeId, today: date) -> Right | None:
        """Return a mark that conflicts with `later` at this office. `today` must not decrease between calls."""
        if office not in self._offices or later.kind is not Kind.TRADE_MARK:
            return None
        if self.rank(later, office, today) is None:
            return None
        for number, other in self._candidates(later, _owners(later), office, today):
            # Of two unanswered designations, the one that is answered first wins.
            if other.id == later.id or (later.designation(office) and other.designation(office)):
                continue
            if (self.rank(other, office, today, number) or date.max) <= (
                self.rank(later, office, today, number) or date.min
            ):
                return other
        return None

    def rank(self, right: Right, office: OfficeId, today: date, number: int | None = None) -> date | None:
        """Return the date from which a mark ranks at this office; None if it is neither live nor designated there.

        A priority may cover some classes only, so `number` asks for one class.
        """
        part = right.part(office, today)
        if part is None or not part.is_live:
            asked = right.designation(office)
            return (right.inherited_rank(asked.ranks_from, number) or asked.asked_on) if asked else None
        if right.basis is not None or part.route:
            return right.ranks_from(part, number)
        claimed = self._find(right.priority_of) if right.priority_of and office == right.origin else None
        return (
            claimed.filed_on
            if claimed and normalise_mark(claimed.words) == normalise_mark(right.words)
            else part.filed_on
        )

    def alike(self, right: Right, office: OfficeId, today: date) -> Iterator[Right]:
        """Yield the other live marks at this office that have the same words and a common class, whoever owns them."""
        if office in self._offices and right.kind is Kind.TRADE_MARK:
            yield from (
                other for _, other in self._candidates(right, frozenset(), office, today) if other.id != right.id
            )

    def _candidates(
        self, later: Right, applicants: frozenset[PartyId], office: OfficeId, today: date
    ) -> Iterator[tuple[int, Right]]:
        """Yield the live marks of others than `applicants` with the same words and a common class, and that class."""
        words = normalise_mark(later.words)
        if words not in self._first:
            return

        def current(name: RightId, number: int) -> Right | None:
            right = self._find(name)
            fits = (
                right
                and number in right.scope
                and normalise_mark(right.words) == words
                and self.rank(right, office, today)
            )
            part = right.part(office, today) if right and fits else None
            is_struck = right and part and part.is_live and number not in right.classes_in(part)
            return right if fits and not is_struck else None

        own = later.part(office, today)
        for number in later.classes_in(own) if own and own.is_live else later.scope:
            if (first := current(self._first[words], number)) and not _owners(first) <= applicants:
                yield number, first
            groups = self._further.get((words, office, number), {})
            emptied = []
            for owners, names in groups.items():
                for place in () if owners <= applicants else reversed(range(len(names))):
                    if (right := current(names[place], number)) and _owners(right) == owners:
                        yield number, right
                    else:
                        del names[place]
                if not names:
                    emptied.append(owners)
            for owners in emptied:
                del groups[owners]


def normalise_mark(words: str) -> str:
    """Return the words of a mark in the form in which they are compared."""
    return " ".join(normalize("NFKC", words).casefold().split())


def _owners(right: Right) -> frozenset[PartyId]:
    return frozenset(token.owner for token in right.title.tokens)
