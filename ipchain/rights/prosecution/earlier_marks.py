"""Find the earlier mark that conflicts with a later one in the same register.

Two marks conflict if they have the same words and a common Nice class, and the earlier one is live and has an owner
who does not own the later one. Case, spacing and Unicode form do not matter; marks without words never conflict.
A mark ranks from its filing date, or from its priority date (Paris Convention Art. 4B).

Similar words or goods, consent, and marks in other registers are not considered.
"""

import sys
from collections.abc import Callable, Container, Iterator
from datetime import date
from unicodedata import normalize

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.right import Right

EXAMINED = "registers.trade-mark.examination.earlier_marks"
"""The legal fact that an office examines for earlier marks of its own motion."""


class MarkIndex:
    """An index of the marks in the registers of `offices`, by their words. `find` looks up a right's current value.

    Most words belong to a single mark, which costs one entry in `_first`. Further marks with the same words are
    grouped in `_further` by register, class and owners, so that a search skips the applicant's own marks at once. A
    search removes the outdated entries that it meets.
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
        all_offices = (
            *(part.office for part in right.parts),
            *(designation.office for designation in right.pending_designations),
        )
        offices = [office for office in all_offices if office in self._offices]
        if not offices:
            return
        # Interned, so that the replicas of a simulation share the text.
        words = sys.intern(normalise_mark(right.words))
        if not words:
            return
        first_id = self._first.setdefault(words, right.id)
        if first_id == right.id:
            return

        for office in offices:
            for nice_class in right.nice_classes:
                ids_by_owners = self._further.setdefault((words, office, nice_class), {})
                right_ids = ids_by_owners.setdefault(_collect_owners(right, office), [])
                if not right_ids or right_ids[-1] != right.id:
                    right_ids.append(right.id)

    def find_earlier_mark(self, later: Right, office: OfficeId, today: date) -> Right | None:
        """Return a mark that conflicts with `later` at this office. `today` must not decrease between calls."""
        if office not in self._offices or later.kind is not Kind.TRADE_MARK:
            return None
        if self.find_rank_date(later, office, today) is None:
            return None

        for nice_class, candidate in self._find_candidates(later, _collect_owners(later, office), office, today):
            if candidate.id == later.id:
                continue
            # Of two unanswered designations, the one that is answered first wins.
            if later.find_designation(office) and candidate.find_designation(office):
                continue
            candidate_rank = self.find_rank_date(candidate, office, today, nice_class) or date.max
            later_rank = self.find_rank_date(later, office, today, nice_class) or date.min
            if candidate_rank <= later_rank:
                return candidate
        return None

    def find_rank_date(self, right: Right, office: OfficeId, today: date, nice_class: int | None = None) -> date | None:
        """Return the date from which a mark ranks at this office; None if it is neither live nor designated there.

        A priority may cover only some classes, so the rank can be asked for one `nice_class`.
        """
        part = right.find_part(office, today)
        if part is None or not part.is_live:
            designation = right.find_designation(office)
            if designation is None:
                return None
            return right.find_inherited_rank_date(designation.priority_date, nice_class) or designation.asked_on
        if right.basis is not None or part.route:
            return right.find_rank_date(part, nice_class)

        if right.priority_of and office == right.origin:
            first_filing = self._find(right.priority_of)
            if first_filing and normalise_mark(first_filing.words) == normalise_mark(right.words):
                return first_filing.filed_on
        return part.filed_on

    def find_identical_marks(self, right: Right, office: OfficeId, today: date) -> Iterator[Right]:
        """Yield the other live marks at this office that have the same words and a common class, whoever owns them."""
        if office not in self._offices or right.kind is not Kind.TRADE_MARK:
            return
        for _, candidate in self._find_candidates(right, frozenset(), office, today):
            if candidate.id != right.id:
                yield candidate

    def _find_candidates(
        self, later: Right, applicants: frozenset[PartyId], office: OfficeId, today: date
    ) -> Iterator[tuple[int, Right]]:
        """Yield each common class and live mark with the same words that has an owner other than `applicants`."""
        words = normalise_mark(later.words)
        if words not in self._first:
            return

        def find_if_current(right_id: RightId, nice_class: int) -> Right | None:
            """Find an indexed mark, or None if it no longer has these words and this class at the office."""
            right = self._find(right_id)
            if right is None or nice_class not in right.nice_classes or normalise_mark(right.words) != words:
                return None
            if self.find_rank_date(right, office, today) is None:
                return None
            part = right.find_part(office, today)
            has_lost_class = part and part.is_live and nice_class not in right.list_remaining_classes(part)
            return None if has_lost_class else right

        later_part = later.find_part(office, today)
        classes = later.list_remaining_classes(later_part) if later_part and later_part.is_live else later.nice_classes
        for nice_class in classes:
            first_mark = find_if_current(self._first[words], nice_class)
            if first_mark and not _collect_owners(first_mark, office) <= applicants:
                yield nice_class, first_mark

            ids_by_owners = self._further.get((words, office, nice_class), {})
            empty_groups = []
            for owners, right_ids in ids_by_owners.items():
                # Backwards, so that outdated entries can be deleted on the way.
                indices = () if owners <= applicants else reversed(range(len(right_ids)))
                for index in indices:
                    mark = find_if_current(right_ids[index], nice_class)
                    if mark and _collect_owners(mark, office) == owners:
                        yield nice_class, mark
                    else:
                        del right_ids[index]
                if not right_ids:
                    empty_groups.append(owners)
            for owners in empty_groups:
                del ids_by_owners[owners]


def normalise_mark(words: str) -> str:
    """Return the words of a mark in the form in which they are compared."""
    return " ".join(normalize("NFKC", words).casefold().split())


def _collect_owners(right: Right, office: OfficeId) -> frozenset[PartyId]:
    return frozenset(token.owner for token in right.get_title_at(office).tokens)
