"""The record of a right that several ledgers have: items with versions, each written by one ledger, its keeper.

The ledger with the title keeps owners, scope and words. Every other item stays with the ledger that entered it.
A change is found by comparing the right before and after an entry, so this module knows no act.
A deposit without a right is the only item of a record of its own.

A new item of a list takes the place after the last one that its ledger has heard of. So all copies have one order, in
which nothing stands before what it rests on (Lamport 1978).

Not here: the form of the items (`record_items`), and who is told of them (`ipchain.interop.publishing`).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import astuple, replace

from ipchain.encoding import encode
from ipchain.names import Digest, OfficeId, RightId
from ipchain.rights.crossing import abroad_of, title_of, tokens_of
from ipchain.rights.items import Deposited, Items
from ipchain.rights.licences import Licence, ancestors, collisions, with_ends
from ipchain.rights.packed_store import packed_part
from ipchain.rights.parts import RegisterPart
from ipchain.rights.record_items import (
    FILING,
    INTERNATIONAL,
    LISTS,
    TITLE,
    Asked,
    Dealt,
    Filing,
    Granted,
    HeldPart,
    Key,
    Ownership,
    RecordItem,
    encode_value,
    listed,
)
from ipchain.rights.recorded_dealings import Act
from ipchain.rights.right import Abroad, International, Right
from ipchain.rights.view import EntryAt

_VERSIONS_PER_MOVE: Final = 1 << 20
"""After a move, the title's versions begin above all that its former keeper wrote."""


class Kept(Struct, frozen=True):
    """The items of a right that this ledger wrote for the request `reference`. `at` is the right's newest entry."""

    right: RightId
    reference: str
    at: EntryAt
    items: tuple[RecordItem, ...]


class SharedRecord:
    """One ledger's copy. `items` is read-only."""

    __slots__ = ("_has_copied_filing", "_here", "_keys", "_last_place", "items")

    def __init__(self, here: str) -> None:
        self._here = here
        self.items: dict[Key, RecordItem] = {}
        self._keys: defaultdict[str, list[Key]] = defaultdict(list)
        """For each list of the right, the keys of its elements."""
        self._last_place = 0
        self._has_copied_filing = False

    def value(self, key: Key) -> Any:
        """The content of an item; None if there is none."""
        return self.items[key].content if key in self.items else None

    def entries(self) -> tuple[Digest, ...]:
        """The entries of the dealings that took effect on any ledger, in this right or before it was split off."""
        dealings = (item.content for item in self.items.values() if item.sort == "dealing")
        return (*self.value(FILING).inherits, *(one.entry for one in dealings if not one.refusal))

    def keyed(self, sort: str, right: Right) -> Iterator[tuple[Key, Any]]:
        """The elements of one of the right's lists, each with its key."""
        return zip(self._keys[sort], listed(right, sort), strict=True)

    # ---- what this ledger writes -----------------------------------------------------------------

    def may_change(self, before: Right, after: Right) -> bool:
        """True if this ledger keeps every item in which the two differ."""
        return all(self.keeps(key, before) for key, _ in self._differences(before, after))

    def keeps(self, key: Key, right: Right | None) -> bool:
        """True if only this ledger may write the item. An item that nobody has written yet is free."""
        if key == TITLE:
            return right is not None and right.title_place == "here"
        return key not in self.items or self.items[key].keeper == self._here

    def begin(self, right: Right, parent: "tuple[SharedRecord, Right] | None" = None) -> list[RecordItem]:
        """Write all items of a right. One that was split off `parent` leaves its items with their keepers."""
        assert right.abroad is not None, right.id
        facts = (right.kind, right.origin, right.filed_on, right.ipc, right.documents, right.priority_of)
        inherits = (*(parent[0].entries() if parent else ()), *(at.entry for at in right.history if right.divided_from))
        self._write(FILING, Filing(right.abroad.filing, *facts, right.divided_from, right.basis, inherits))
        lists = {sort: self._inherit(sort, right, *parent) if parent else () for sort in LISTS}
        bare = _with_lists(replace(right, parts=(), awaiting=(), international=None), lists)
        self._write_title(right, is_sale=True)
        self.note(bare, right)
        for key, item in parent[0].items.items() if parent else ():
            if item.sort == "part" and key in self.items:
                self.items[key] = replace(self.items[key], keeper=item.keeper)
        return list(self.items.values())

    def rank_first_hand(self, right: Right) -> list[RecordItem]:
        """Several ledgers begin the record of a right that crossed as a dossier. Returns all items.

        The filing of the ledger that entered it, and the title of its keeper, get higher versions than their copies.
        """
        self._has_copied_filing = right.history[0].entry != abroad_of(right).filing
        title = {"elsewhere": 1, "moving": 2, "here": max(3, self.items[TITLE].version)}[right.title_place]
        for key, version in ((FILING, 1 if self._has_copied_filing else 2), (TITLE, title)):
            self._put(replace(self.items[key], version=version))
        return list(self.items.values())

    def _inherit(self, sort: str, right: Right, record: "SharedRecord", parent: Right) -> tuple[Any, ...]:
        """Take over the items with which a list of the right begins, as far as its parent has them too."""
        theirs, own = record.keyed(sort, parent), listed(right, sort)
        for one in own:
            key = next((key for key, other in theirs if other == one), None)
            if key is None:
                break
            self._put(record.items[key])
            self._keys[sort].append(key)
        return own[: len(self._keys[sort])]

    def note(self, before: Right, after: Right) -> list[RecordItem]:
        """Give a new version to each item that an entry here has changed or added."""
        written = [self._add("designation", asked) for asked in _new_designations(before, after)]
        changed = [(key, value) for key, value in self._differences(before, after) if self.keeps(key, after)]
        for key, value in changed:
            if key == TITLE:
                is_sale = (before.title, before.scope) != (after.title, after.scope)
                written.append(self._write_title(after, is_sale=is_sale))
            elif key[0] == "part":
                written.append(self._write_part(key, before, after))
            else:
                written.append(self._write(key, self._granted(value) if isinstance(value, Licence) else value))
        # A title under a hash lock can come back before the news that it had another keeper.
        has_arrived = abroad_of(after).moves > abroad_of(before).moves
        if after.title_place == "here" and (has_arrived or self.items[TITLE].keeper != self._here):
            written.append(self._write_title(after, is_sale=False))
        for key, value in changed:
            if value is None and key[0] in LISTS:
                self._keys[key[0]].remove(key)
        for sort in LISTS:
            for one in listed(after, sort)[len(listed(before, sort)) :]:
                written.append(self._add(sort, self._granted(one) if isinstance(one, Licence) else one))
                self._keys[sort].append(written[-1].key)
        if _without_fate(before.international) != (international := _without_fate(after.international)):
            written.append(self._write(INTERNATIONAL, international))
        gone = {asked.office for asked in before.awaiting if not after.designation(asked.office)}
        for office, key in self._awaiting().items():
            if office in gone and self.keeps(key, after):
                written.append(self._write(key, None))
            elif office in gone and self.keeps(("part", 0, office), after):
                # A second designation changes no part, which must say all the same that it is answered.
                written.append(self._write_part(("part", 0, office), before, after))
        return written

    def note_dealing(self, act: Act) -> RecordItem:
        """Write the item of an executed dealing."""
        return self._add("dealing", Dealt(*astuple(act)))

    def note_alone(self, deposit: Deposited) -> RecordItem:
        """Write the item of a deposit without a right."""
        return self._write(("deposits", 1, self._here), deposit)

    def _differences(self, before: Right, after: Right) -> Iterator[tuple[Key, object]]:
        """The existing items that differ, each with its new element if it is one of a list."""
        if before.basis != after.basis and after.basis is not None:
            yield FILING, replace(self.value(FILING), priority_of=after.priority_of, basis=after.basis)
        if (before.title, before.scope, before.words) != (after.title, after.scope, after.words):
            yield TITLE, None
        old, new = ({part.office: part for part in right.parts} for right in (before, after))
        recorded = set(before.unrecorded_at).difference(after.unrecorded_at)
        for office in sorted({*old, *new, *recorded}):
            if office in recorded or old.get(office) != new.get(office):
                yield ("part", 0, office), None
        for sort in LISTS:
            had, has = listed(before, sort), listed(after, sort)
            now = has if len(has) >= len(had) else [one if one in has else None for one in had]
            yield from ((key, to) for key, was, to in zip(self._keys[sort], had, now, strict=False) if was != to)

    def _write_title(self, right: Right, *, is_sale: bool) -> RecordItem:
        assert right.abroad is not None, right.id
        version = max(self._next_version(TITLE), right.abroad.moves * _VERSIONS_PER_MOVE)
        earlier = {} if is_sale else dict(self.value(TITLE).owed)
        owed = tuple((office, earlier.get(office, version)) for office in right.unrecorded_at)
        value = Ownership(tokens_of(right.title), right.scope, right.words, owed)
        return self._put(RecordItem(TITLE, version, self._here, encode(value)))

    def _write_part(self, key: Key, before: Right, after: Right) -> RecordItem:
        office, held = OfficeId(key[2]), self.value(key) or HeldPart()
        held = replace(held, packed=_packed(after.parts, office))
        if not after.designation(office) and (asked := self._awaiting().get(office)):
            held = replace(held, answered=asked[1])
        if office in before.unrecorded_at and office not in after.unrecorded_at:
            held = replace(held, recorded=dict(self.value(TITLE).owed).get(office, held.recorded))
        return self._write(key, held)

    def _granted(self, licence: Licence) -> Granted:
        keys = self._keys["licences"]
        parent = keys[licence.parent - 1] if licence.parent else None
        conflicts = tuple(keys[number - 1] for number in licence.conflicts)
        return Granted(replace(licence, number=0, parent=0, conflicts=()), parent, conflicts)

    def _add(self, sort: str, value: object) -> RecordItem:
        return self._write((sort, self._last_place + 1, self._here), value)

    def _write(self, key: Key, value: object) -> RecordItem:
        raw = b"" if value is None else encode_value(value)
        return self._put(RecordItem(key, self._next_version(key), self._here, raw))

    def _next_version(self, key: Key) -> int:
        return self.items[key].version + 1 if key in self.items else 1

    def _put(self, item: RecordItem) -> RecordItem:
        self.items[item.key] = item
        self._last_place = max(self._last_place, item.key[1])
        return item

    def _awaiting(self) -> dict[OfficeId, Key]:
        """The newest designation of each office that stands and is not answered."""
        keys = sorted(key for key, item in self.items.items() if item.sort == "designation" and item.value)
        newest = {self.value(key).designation.office: key for key in keys}
        return {office: key for office, key in newest.items() if key[1] > self._held(office).answered}

    def _held(self, office: OfficeId) -> HeldPart:
        held: HeldPart = self.value(("part", 0, office)) or HeldPart()
        return held

    # ---- what other ledgers wrote ----------------------------------------------------------------

    def is_later(self, item: RecordItem) -> bool:
        """True unless this copy has that version of the item, or a higher one."""
        return item.key not in self.items or item.rank > self.items[item.key].rank

    def is_news(self, item: RecordItem, right: Right | None) -> bool:
        """True for a higher version of an item that this ledger does not keep."""
        held = self.items.get(item.key)
        if held is None:
            return True
        if item.key == TITLE:
            return not self.keeps(TITLE, right) and self.is_later(item)
        if item.key == FILING:
            return self._has_copied_filing and item.version > held.version
        # The office that renews an international registration may sit on another ledger than the one that made it.
        is_own = held.keeper == self._here and item.key != INTERNATIONAL
        return not is_own and self.is_later(item)

    def copy(self, items: Iterable[RecordItem]) -> None:
        """Keep these items."""
        for item in items:
            self._put(item)

    def merge(self, name: RightId, items: Iterable[RecordItem], right: Right | None) -> Right:
        """Keep these items, and return the right that all items make. `right` is the one before, if there was one."""
        self.copy(items)
        self._keys.clear()
        for key in sorted(self.items):
            if self.items[key].value:
                self._keys[key[0]].append(key)
        filing, title = self.value(FILING), self.value(TITLE)
        held = {OfficeId(key[2]): self.value(key) for key in self._keys["part"]}
        parts = [one.part for one in held.values() if one.packed]
        asked = [self.value(key) for key in sorted(self._awaiting().values())]
        abroad = (right and right.abroad) or Abroad(filing.entry, "elsewhere", is_whole=True)
        owners = title_of(title.tokens)
        assert owners is not None, name
        whole = Right(
            id=name,
            kind=filing.kind,
            origin=filing.origin,
            filed_on=filing.filed_on,
            words=title.words,
            scope=title.scope,
            ipc=filing.ipc,
            documents=filing.documents,
            priority_of=filing.priority_of,
            title=owners,
            parts=tuple(sorted(parts, key=lambda part: (part.office != filing.origin, part.stays[0].since))),
            history=right.history if right else (),
            awaiting=tuple(one.designation for one in asked),
            divided_from=filing.divided_from,
            unrecorded_at=tuple(office for office, version in title.owed if version > self._held(office).recorded),
            abroad=replace(abroad, offices=tuple(office for office in abroad.offices if office not in held)),
            basis=filing.basis,
            international=self.value(INTERNATIONAL),
            tacit=tuple(one.tacit for one in asked if one.packed),
        )
        lists = {sort: tuple(map(self.value, self._keys[sort])) for sort in LISTS}
        return _with_lists(whole, {**lists, "licences": self._numbered(lists["licences"])})

    def _numbered(self, granted: Sequence[Granted]) -> tuple[Licence, ...]:
        """The licences with this copy's numbers. One also collides with those that its register had not heard of."""
        keys = self._keys["licences"]
        numbers = {key: number for number, key in enumerate(keys, 1)}
        licences = [
            replace(one.licence, number=number, parent=numbers.get(one.parent or FILING, 0))
            for number, one in enumerate(granted, 1)
        ]
        lasting = {one.number: one for one in with_ends(licences) if one.until is None or one.begins < one.until}
        exclusive = [one for one in lasting.values() if one.exclusive]

        def conflicts(licence: Licence) -> tuple[int, ...]:
            number = licence.number
            found = {numbers[key] for key in granted[number - 1].conflicts if numbers.get(key, number) < number}
            if number in lasting:
                rivals = lasting.values() if licence.exclusive else exclusive
                unheard = [
                    one for one in rivals if one.number < number and keys[one.number - 1][2] != keys[number - 1][2]
                ]
                found |= set(collisions(lasting[number], unheard)) - ancestors(licence, lasting)
            return tuple(sorted(found))

        return tuple(replace(one, conflicts=conflicts(one)) for one in licences)


def _with_lists(right: Right, lists: dict[str, tuple[Any, ...]]) -> Right:
    items = Items(*(lists[sort] for sort in Items.__struct_fields__))
    return replace(right, items=items, **{sort: one for sort, one in lists.items() if not hasattr(items, sort)})


def _new_designations(before: Right, after: Right) -> Iterator[Asked]:
    for asked in after.awaiting:
        if not before.designation(asked.office):
            yield Asked(asked, _packed(after.tacit, asked.office))


def _packed(parts: Iterable[RegisterPart], office: OfficeId) -> bytes:
    return next((packed_part(part) for part in parts if part.office == office), b"")


def _without_fate(international: International | None) -> International | None:
    """Each ledger reads the fate from its copy of the basic mark."""
    return international and replace(international, fall=None, lost=())
