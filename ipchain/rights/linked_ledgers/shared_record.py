"""The replicated record of a right that exists on several ledgers.

The record consists of versioned items. Each item has a single writer, the ledger called its keeper. The ledger that
holds the title keeps the owners, scope and words; every other item is kept by the ledger that entered it. Changes are
found by comparing the right before and after an entry, so this module needs no knowledge of individual acts.
A deposit without a right is the only item of a record of its own.

An item's key is (sort, position, name). A new element of a list takes the position after the highest that its ledger
has seen. So all copies agree on one order, in which nothing precedes what it depends on (Lamport 1978).

Not here: the format of the items (`record_items`), and their delivery (`ipchain.interop.publishing`).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.rights.linked_ledgers.crossing import flatten_title, get_cross_ledger_state, parse_title
from ipchain.rights.linked_ledgers.record_items import (
    FILING,
    INTERNATIONAL,
    LIST_TYPES,
    TITLE,
    Asked,
    DealingItem,
    FilingItem,
    Key,
    LicenceItem,
    PartItem,
    RecordItem,
    TitleItem,
    encode_value,
    get_item_list,
)
from ipchain.rights.records.items import Deposited, RightItems
from ipchain.rights.records.licences import (
    NO_REGIONS,
    Licence,
    Regions,
    drop_related_licences,
    find_ancestor_licences,
    find_conflicting_licences,
)
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import CrossLedgerState, InternationalRegistration, Right
from ipchain.rights.replica.packed_store import pack_part
from ipchain.rights.view import EntryAt

_VERSIONS_PER_MOVE: Final = 1 << 20
"""Each move of the title starts a new range of versions, above all that its former keeper wrote."""


class WrittenItems(Struct, frozen=True):
    """The items of a right that this ledger wrote for the request `reference`. `at` is the right's newest entry."""

    right: RightId
    reference: str
    at: EntryAt
    items: tuple[RecordItem, ...]


class RecordUpdate(Struct, frozen=True):
    """The difference between two states of a record. If `is_new`, the earlier state is an empty record."""

    is_new: bool
    items: tuple[RecordItem, ...]
    key_suffixes: tuple[tuple[str, int, tuple[Key, ...]], ...]
    """For each changed list: its sort, the number of leading keys that stay, and the keys that follow them."""
    has_copied_filing: bool


class SharedRecord:
    """One ledger's copy of a right's record. `here` names that ledger. Callers must not change `items`."""

    __slots__ = ("_has_copied_filing", "_here", "_keys", "_last_position", "items")

    def __init__(self, here: str) -> None:
        self._here = here
        self.items: dict[Key, RecordItem] = {}
        self._keys: defaultdict[str, list[Key]] = defaultdict(list)
        """For each list of the right, the keys of its elements."""
        self._last_position = 0
        self._has_copied_filing = False

    def copy(self) -> SharedRecord:
        """Return a copy that can be written independently."""
        duplicate = SharedRecord(self._here)
        duplicate.items = self.items.copy()
        duplicate._keys.update((sort, keys.copy()) for sort, keys in self._keys.items())
        duplicate._last_position = self._last_position
        duplicate._has_copied_filing = self._has_copied_filing
        return duplicate

    def build_update(self, original: SharedRecord | None) -> RecordUpdate:
        """Collect what was written to this copy of `original`, or to this new record."""
        old_items = original.items if original else {}
        old_lists: dict[str, list[Key]] = original._keys if original else {}  # noqa: SLF001 - the same class
        items = tuple(item for key, item in self.items.items() if item is not old_items.get(key))

        key_suffixes = []
        for sort in old_lists | self._keys:
            old_keys = old_lists.get(sort, [])
            new_keys = self._keys.get(sort, [])
            if new_keys != old_keys:
                start = len(old_keys) if new_keys[: len(old_keys)] == old_keys else 0
                key_suffixes.append((sort, start, tuple(new_keys[start:])))
        return RecordUpdate(original is None, items, tuple(key_suffixes), self._has_copied_filing)

    def apply(self, update: RecordUpdate) -> None:
        """Write an update that was built from an equal record."""
        self.store_items(update.items)
        for sort, start, keys in update.key_suffixes:
            self._keys[sort][start:] = keys
        self._has_copied_filing = update.has_copied_filing

    def value(self, key: Key) -> Any:
        """Return the decoded content of an item, or None if there is none."""
        return self.items[key].content if key in self.items else None

    def list_dealing_entries(self) -> tuple[Digest, ...]:
        """List the entries of the dealings that took effect on any ledger, also those from before a division."""
        dealings = (item.content for item in self.items.values() if item.item_type == "dealing")
        return (*self.value(FILING).inherited_entries, *(dealing.entry for dealing in dealings if not dealing.refusal))

    def pair_with_keys(self, sort: str, right: Right) -> Iterator[tuple[Key, Any]]:
        """Pair each element of one of the right's lists with its key."""
        return zip(self._keys[sort], get_item_list(right, sort), strict=True)

    # ---- what this ledger writes -----------------------------------------------------------------

    def may_change(self, before: Right, after: Right) -> bool:
        """Return whether this ledger is the keeper of every item in which the two rights differ."""
        return all(self.may_write(key, before) for key, _ in self._find_changes(before, after))

    def may_write(self, key: Key, right: Right | None) -> bool:
        """Return whether this ledger may write the item. Any ledger may write one that does not exist yet."""
        if key == TITLE:
            return right is not None and right.title_place == "here"
        return key not in self.items or self.items[key].writing_ledger == self._here

    def write_initial_items(self, right: Right, parent: tuple[SharedRecord, Right] | None = None) -> list[RecordItem]:
        """Write and return all items of a right. If it was split off `parent`, inherited items keep their keepers."""
        assert right.cross_ledger is not None, right.id
        inherited_entries = parent[0].list_dealing_entries() if parent else ()
        if right.divided_from:
            inherited_entries += tuple(position.entry for position in right.history)
        filing = FilingItem(
            entry=right.cross_ledger.filing_entry,
            kind=right.kind,
            origin=right.origin,
            filed_on=right.filed_on,
            ipc=right.ipc,
            documents=right.documents,
            priority_of=right.priority_of,
            divided_from=right.divided_from,
            basis=right.basis,
            inherited_entries=inherited_entries,
        )
        self._write(FILING, filing)

        # All other items are written as the changes from a right that has only what it inherits.
        inherited_lists = {sort: self._inherit(sort, right, *parent) if parent else () for sort in LIST_TYPES}
        bare_right = _replace_lists(
            replace(right, parts=(), pending_designations=(), international=None), inherited_lists
        )
        self._write_title(right, is_assignment=True)
        self.write_changes(bare_right, right)

        if parent:
            parent_record, _ = parent
            for key, parent_item in parent_record.items.items():
                if parent_item.item_type == "part" and key in self.items:
                    self.items[key] = replace(self.items[key], writing_ledger=parent_item.writing_ledger)
        return list(self.items.values())

    def raise_first_hand_versions(self, right: Right) -> list[RecordItem]:
        """Give first-hand items higher versions than their copies on other ledgers, and return all items.

        If a right crossed a link as a dossier, several ledgers begin its record independently. The filing item of the
        ledger where it was filed must then win, and so must the title item of the ledger that holds the title.
        """
        self._has_copied_filing = right.history[0].entry != get_cross_ledger_state(right).filing_entry
        filing_version = 1 if self._has_copied_filing else 2
        title_versions = {"elsewhere": 1, "moving": 2, "here": max(3, self.items[TITLE].version)}

        self._store(replace(self.items[FILING], version=filing_version))
        self._store(replace(self.items[TITLE], version=title_versions[right.title_place]))
        return list(self.items.values())

    def _inherit(self, sort: str, right: Right, parent_record: SharedRecord, parent: Right) -> tuple[Any, ...]:
        """Copy the items of the leading elements of a list that the parent has too, and return those elements."""
        parent_elements = parent_record.pair_with_keys(
            sort, parent
        )  # an iterator: each search resumes after the last match
        elements = get_item_list(right, sort)
        for element in elements:
            key = next((key for key, parent_element in parent_elements if parent_element == element), None)
            if key is None:
                break
            self._store(parent_record.items[key])
            self._keys[sort].append(key)
        return elements[: len(self._keys[sort])]

    def write_changes(self, before: Right, after: Right) -> list[RecordItem]:
        """Write and return a new version of each item that an entry on this ledger has changed or added."""
        new_items = [self._append("designation", designation) for designation in _find_new_designations(before, after)]

        changes = [(key, value) for key, value in self._find_changes(before, after) if self.may_write(key, after)]
        for key, value in changes:
            if key == TITLE:
                is_assignment = (before.title, before.nice_classes) != (after.title, after.nice_classes)
                new_items.append(self._write_title(after, is_assignment=is_assignment))
            elif key[0] == "part":
                new_items.append(self._write_part(key, before, after))
            else:
                content = self._convert_licence(value) if isinstance(value, Licence) else value
                new_items.append(self._write(key, content))

        # A title under a hash lock can return before this ledger learns that it had another keeper.
        has_title_arrived = (
            get_cross_ledger_state(after).title_move_count > get_cross_ledger_state(before).title_move_count
        )
        if after.title_place == "here" and (has_title_arrived or self.items[TITLE].writing_ledger != self._here):
            new_items.append(self._write_title(after, is_assignment=False))

        # Elements that were removed from a list, and those that were appended to one.
        for key, value in changes:
            if value is None and key[0] in LIST_TYPES:
                self._keys[key[0]].remove(key)
        for sort in LIST_TYPES:
            old_length = len(get_item_list(before, sort))
            for element in get_item_list(after, sort)[old_length:]:
                content = self._convert_licence(element) if isinstance(element, Licence) else element
                item = self._append(sort, content)
                new_items.append(item)
                self._keys[sort].append(item.key)

        international = _strip_basic_mark_status(after.international)
        if _strip_basic_mark_status(before.international) != international:
            new_items.append(self._write(INTERNATIONAL, international))

        answered_offices = {
            designation.office
            for designation in before.pending_designations
            if not after.find_designation(designation.office)
        }
        for office, key in self._find_open_designations().items():
            if office not in answered_offices:
                continue
            if self.may_write(key, after):
                new_items.append(self._write(key, None))
            elif self.may_write(("part", 0, office), after):
                # A second designation leaves the part unchanged, but the part's item must still mark it as answered.
                new_items.append(self._write_part(("part", 0, office), before, after))
        return new_items

    def write_dealing(self, act: RecordedAct) -> RecordItem:
        """Write the item of an executed dealing."""
        return self._append("dealing", DealingItem(*(getattr(act, name) for name in DealingItem.__struct_fields__)))

    def write_lone_deposit(self, deposit: Deposited) -> RecordItem:
        """Write the item of a deposit without a right."""
        return self._write(("deposits", 1, self._here), deposit)

    def _find_changes(self, before: Right, after: Right) -> Iterator[tuple[Key, object]]:
        """Yield the key and new value of each item that differs, apart from elements appended to a list.

        The value is None for the title, for a part, and for a removed element.
        """
        if before.basis != after.basis and after.basis is not None:
            yield FILING, replace(self.value(FILING), priority_of=after.priority_of, basis=after.basis)
        if (before.title, before.nice_classes, before.words) != (after.title, after.nice_classes, after.words):
            yield TITLE, None

        old_parts = {part.office: part for part in before.parts}
        new_parts = {part.office: part for part in after.parts}
        recording_offices = set(before.unrecorded_at).difference(after.unrecorded_at)
        for office in sorted({*old_parts, *new_parts, *recording_offices}):
            if office in recording_offices or old_parts.get(office) != new_parts.get(office):
                yield ("part", 0, office), None

        for sort in LIST_TYPES:
            old_elements = get_item_list(before, sort)
            new_elements: Sequence[Any] = get_item_list(after, sort)
            if len(new_elements) < len(old_elements):
                # Align the two lists by putting None in the place of each removed element.
                new_elements = [element if element in new_elements else None for element in old_elements]
            for key, old_element, new_element in zip(self._keys[sort], old_elements, new_elements, strict=False):
                if old_element != new_element:
                    yield key, new_element

    def _write_title(self, right: Right, *, is_assignment: bool) -> RecordItem:
        """Write the title's item, with the version of the assignment that each office has yet to record."""
        assert right.cross_ledger is not None, right.id
        version = max(self._next_version(TITLE), right.cross_ledger.title_move_count * _VERSIONS_PER_MOVE)
        earlier_versions = {} if is_assignment else dict(self.value(TITLE).unrecorded_sales)
        pending_recordals = tuple((office, earlier_versions.get(office, version)) for office in right.unrecorded_at)
        ownership = TitleItem(flatten_title(right.title), right.nice_classes, right.words, pending_recordals)
        return self._store(RecordItem(TITLE, version, self._here, encode(ownership)))

    def _write_part(self, key: Key, before: Right, after: Right) -> RecordItem:
        """Write an office's part, with the designation that it has answered and the assignment that it has recorded."""
        office = OfficeId(key[2])
        content = replace(self.value(key) or PartItem(), packed_part=_pack_part_at(after.parts, office))
        if not after.find_designation(office):
            designation_key = self._find_open_designations().get(office)
            if designation_key:
                content = replace(content, answered_position=designation_key[1])
        if office in before.unrecorded_at and office not in after.unrecorded_at:
            pending_recordals = dict(self.value(TITLE).unrecorded_sales)
            content = replace(
                content, recorded_title_version=pending_recordals.get(office, content.recorded_title_version)
            )
        return self._write(key, content)

    def _convert_licence(self, licence: Licence) -> LicenceItem:
        """Replace the licence's numbers, which differ from ledger to ledger, by keys."""
        keys = self._keys["licences"]
        parent_key = keys[licence.parent_number - 1] if licence.parent_number else None
        conflict_keys = tuple(keys[number - 1] for number in licence.conflicting_numbers)
        return LicenceItem(
            replace(licence, number=0, parent_number=0, conflicting_numbers=()), parent_key, conflict_keys
        )

    def _append(self, sort: str, value: object) -> RecordItem:
        return self._write((sort, self._last_position + 1, self._here), value)

    def _write(self, key: Key, value: object) -> RecordItem:
        encoded_value = b"" if value is None else encode_value(value)
        return self._store(RecordItem(key, self._next_version(key), self._here, encoded_value))

    def _next_version(self, key: Key) -> int:
        return self.items[key].version + 1 if key in self.items else 1

    def _store(self, item: RecordItem) -> RecordItem:
        self.items[item.key] = item
        self._last_position = max(self._last_position, item.key[1])
        return item

    def _find_open_designations(self) -> dict[OfficeId, Key]:
        """Map each office with an unanswered designation to the key of its newest one."""
        keys = sorted(key for key, item in self.items.items() if item.item_type == "designation" and item.value)
        newest_keys = {self.value(key).designation.office: key for key in keys}
        return {
            office: key for office, key in newest_keys.items() if key[1] > self._read_part(office).answered_position
        }

    def _read_part(self, office: OfficeId) -> PartItem:
        return self.value(("part", 0, office)) or PartItem()

    # ---- what other ledgers wrote ----------------------------------------------------------------

    def is_newer_version(self, item: RecordItem) -> bool:
        """Return whether this copy lacks the item, or has only an older version."""
        return item.key not in self.items or item.precedence > self.items[item.key].precedence

    def should_accept(self, item: RecordItem, right: Right | None) -> bool:
        """Return whether a received item is unknown, or a later version of one that this ledger does not keep."""
        stored_item = self.items.get(item.key)
        if stored_item is None:
            return True
        if item.key == TITLE:
            return not self.may_write(TITLE, right) and self.is_newer_version(item)
        if item.key == FILING:
            return self._has_copied_filing and item.version > stored_item.version
        # The office that renews an international registration may be on another ledger than the one that created it.
        is_own = stored_item.writing_ledger == self._here and item.key != INTERNATIONAL
        return not is_own and self.is_newer_version(item)

    def store_items(self, items: Iterable[RecordItem]) -> None:
        """Store these items as they are."""
        for item in items:
            self._store(item)

    def merge(
        self, name: RightId, items: Iterable[RecordItem], right: Right | None, regions: Regions = NO_REGIONS
    ) -> Right:
        """Store these items, and rebuild the right from the whole record. `right` is its previous state, if any."""
        self.store_items(items)
        self._keys.clear()
        for key in sorted(self.items):
            if self.items[key].value:
                self._keys[key[0]].append(key)

        filing = self.value(FILING)
        ownership = self.value(TITLE)
        parts_by_office = {OfficeId(key[2]): self.value(key) for key in self._keys["part"]}
        parts = [content.part for content in parts_by_office.values() if content.packed_part]
        open_designations = [self.value(key) for key in sorted(self._find_open_designations().values())]
        abroad = (right and right.cross_ledger) or CrossLedgerState(filing.entry, "elsewhere", is_record_shared=True)
        unshared_offices = tuple(office for office in abroad.remote_offices if office not in parts_by_office)
        title = parse_title(ownership.tokens)
        assert title is not None, name

        merged_right = Right(
            id=name,
            kind=filing.kind,
            origin=filing.origin,
            filed_on=filing.filed_on,
            words=ownership.words,
            nice_classes=ownership.scope,
            ipc=filing.ipc,
            documents=filing.documents,
            priority_of=filing.priority_of,
            title=title,
            parts=tuple(sorted(parts, key=lambda part: (part.office != filing.origin, part.status_history[0].since))),
            history=right.history if right else (),
            pending_designations=tuple(content.designation for content in open_designations),
            divided_from=filing.divided_from,
            unrecorded_at=tuple(
                office
                for office, version in ownership.unrecorded_sales
                if version > self._read_part(office).recorded_title_version
            ),
            cross_ledger=replace(abroad, remote_offices=unshared_offices),
            basis=filing.basis,
            international=self.value(INTERNATIONAL),
            tacit=tuple(content.tacit_part for content in open_designations if content.packed_part),
        )
        lists = {sort: tuple(map(self.value, self._keys[sort])) for sort in LIST_TYPES}
        merged_right = _replace_lists(merged_right, lists | {"licences": ()})
        return replace(merged_right, licences=self._number_licences(lists["licences"], merged_right, regions))

    def _number_licences(self, grants: Sequence[LicenceItem], right: Right, regions: Regions) -> tuple[Licence, ...]:
        """Give the licences this copy's numbers, and add their conflicts with earlier licences of other ledgers.

        The register that recorded a licence may not have known of those.
        """
        keys = self._keys["licences"]
        numbers_by_key = {key: number for number, key in enumerate(keys, 1)}
        licences = [
            replace(grant.licence, number=number, parent_number=numbers_by_key.get(grant.parent or FILING, 0))
            for number, grant in enumerate(grants, 1)
        ]
        by_number = {licence.number: licence for licence in right.clip_licences(licences, date.max)}
        effective_licences = {number: licence for number, licence in by_number.items() if licence.has_run_on_record}
        exclusive_licences = [licence for licence in effective_licences.values() if licence.exclusive]

        def find_conflicts(licence: Licence) -> tuple[int, ...]:
            number = licence.number
            recorded_keys = grants[number - 1].conflicts
            conflicts = {numbers_by_key[key] for key in recorded_keys if numbers_by_key.get(key, number) < number}
            if number in effective_licences:
                ledger = keys[number - 1][2]
                rivals = effective_licences.values() if licence.exclusive else exclusive_licences
                foreign_rivals = [
                    rival for rival in rivals if rival.number < number and keys[rival.number - 1][2] != ledger
                ]
                foreign_conflicts = set(find_conflicting_licences(effective_licences[number], foreign_rivals, regions))
                if licence.entered_on:  # its own ledger had the edition 2027-05, so all copies agree
                    foreign_conflicts = set(drop_related_licences(licence, foreign_conflicts, by_number))
                conflicts |= foreign_conflicts - find_ancestor_licences(licence, effective_licences)
            return tuple(sorted(conflicts))

        return tuple(replace(licence, conflicting_numbers=find_conflicts(licence)) for licence in licences)


def _replace_lists(right: Right, lists: dict[str, tuple[Any, ...]]) -> Right:
    """Return the right with these lists. Some are fields of `Right.items`, and the others of the right itself."""
    items = RightItems(*(lists[sort] for sort in RightItems.__struct_fields__))
    other_lists = {sort: elements for sort, elements in lists.items() if not hasattr(items, sort)}
    return replace(right, items=items, **other_lists)


def _find_new_designations(before: Right, after: Right) -> Iterator[Asked]:
    for designation in after.pending_designations:
        if not before.find_designation(designation.office):
            yield Asked(designation, _pack_part_at(after.tacit, designation.office))


def _pack_part_at(parts: Iterable[RegisterPart], office: OfficeId) -> bytes:
    return next((pack_part(part) for part in parts if part.office == office), b"")


def _strip_basic_mark_status(international: InternationalRegistration | None) -> InternationalRegistration | None:
    """Clear `fall` and `lost`, which are not replicated: each ledger derives them from its copy of the basic mark."""
    if international is None:
        return None
    return replace(international, cessation=None, lost_classes=())
