"""Finds rights by their words, for the examination of earlier marks and of claims of priority."""

from collections.abc import Mapping, Sequence

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.dealings.dealing import MOVE_TOGETHER
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import MarkIndex, normalise_mark
from ipchain.rights.records.family import compute_twin_key
from ipchain.rights.records.right import Right

_FilingIndex = dict[str, dict[PartyId, dict[RightId, None]]]


class SearchIndex:
    """Indexes that are derived from the stored rights, under one law."""

    __slots__ = ("_by_words_and_owner", "_rights", "marks", "twins")

    def __init__(self, rights: Mapping[RightId, Right], laws: Mapping[OfficeId, OfficeLaw]) -> None:
        self._rights = rights
        self._by_words_and_owner: _FilingIndex | None = None
        """None until the first claim of priority needs it."""
        self.marks = self._index_marks(laws)
        self.twins: dict[str, set[RightId]] = {}
        """By `compute_twin_key`, the filings that can end a twin: those with a priority, and sold marks."""

    def add(self, right: Right) -> None:
        """Index a new or changed right."""
        self.marks.add(right)
        if right.has_changed_hands if right.kind is Kind.TRADE_MARK else right.priority_of:
            self.twins.setdefault(compute_twin_key(right), set()).add(right.filing_id)
        if self._by_words_and_owner is not None:
            _index_by_words_and_owner(self._by_words_and_owner, right)

    def change_law(self, laws: Mapping[OfficeId, OfficeLaw]) -> None:
        """Index the marks again, because other offices may compare them now."""
        self.marks = self._index_marks(laws)

    def list_same_owner_filings(self, right: Right) -> Sequence[Right]:
        """List the rights, in any register, that have the same words and an owner in common with this one."""
        keys = _list_index_keys(right)
        matches = []
        for words, owner in keys:
            for name in self._find_filings_by_owner(words).get(owner, ()):
                candidate = self._rights[name]
                # The index also lists a right under its former words and owners.
                if any(current_key in keys for current_key in _list_index_keys(candidate)):
                    matches.append(candidate)
        return matches

    def list_same_word_filings(self, right: Right) -> Sequence[Right]:
        """List the rights of any owner that have, or had, the same words as this one."""
        filings_by_owner = self._find_filings_by_owner(normalise_mark(right.words))
        return [self._rights[name] for names in filings_by_owner.values() for name in names]

    def _find_filings_by_owner(self, words: str) -> Mapping[PartyId, Mapping[RightId, None]]:
        if self._by_words_and_owner is None:
            self._by_words_and_owner = {}
            for stored_right in self._rights.values():
                _index_by_words_and_owner(self._by_words_and_owner, stored_right)
        return self._by_words_and_owner.get(words, {})

    def _index_marks(self, laws: Mapping[OfficeId, OfficeLaw]) -> MarkIndex:
        """Build the index of marks for the offices whose law compares marks."""
        offices = {code for code, law in laws.items() if law.examines_earlier_marks or law.value(MOVE_TOGETHER)}
        index = MarkIndex(offices, self._rights.get)
        for right in self._rights.values():
            index.add(right)
        return index


def _list_index_keys(right: Right) -> list[tuple[str, PartyId]]:
    """Pair the right's normalised words with each of its owners in any register. One without words has no keys."""
    words = normalise_mark(right.words)
    titles = (right.title, *(title for _, title in right.other_titles))
    return [(words, token.owner) for title in titles for token in title.tokens if words]


def _index_by_words_and_owner(index: _FilingIndex, right: Right) -> None:
    for words, owner in _list_index_keys(right):
        index.setdefault(words, {}).setdefault(owner, {})[right.id] = None
