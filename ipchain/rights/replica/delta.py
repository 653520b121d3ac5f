"""A change of the registers, as data. Any replica with the same state root can apply it."""

from collections.abc import Mapping
from datetime import date

from msgspec import Struct, field

from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.identity.confidential import DepositKey
from ipchain.rights.dealings.refused_licences import RefusedRequest
from ipchain.rights.linked_ledgers.shared_record import RecordUpdate, WrittenItems
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.replica.law_in_force import LawInForce
from ipchain.rights.replica.shared_acts import SharedActs
from ipchain.rights.replica.used_numbers import UsedNumbers
from ipchain.rights.view import EntryAt


class SharedIndexes(Struct, frozen=True):
    """One replica's indexes after a block. Others adopt them, which saves the time and memory to build their own."""

    shared_prefix_length: int | None
    entry_numbers: Mapping[OfficeId, UsedNumbers]
    acts: SharedActs
    act_indexes: Mapping[RightId, list[int]]


class Delta(Struct):
    """New values for the attributes of `RegisterStore`. A field that is empty or None changes nothing.

    Replicas share a delta and its values, so neither may be changed once it has been applied.
    """

    today: date | None = None
    root: Digest | None = None
    law: LawInForce | None = None
    suspended: tuple[OfficeId, ...] | None = None

    entries: tuple[Digest, ...] = ()
    entry_number: tuple[OfficeId, int] | None = None

    rights: dict[RightId, Right] = field(default_factory=dict)
    searchable_rights: list[Right] = field(default_factory=list)
    """Each written version of a right that has words, for the `SearchIndex`."""
    title_changed_at: dict[RightId, int] = field(default_factory=dict)
    awaiting: dict[RightId, dict[OfficeId, int]] = field(default_factory=dict)
    """An empty value takes the right out of the index."""
    dependants: dict[RightId, tuple[RightId, ...]] = field(default_factory=dict)
    right_numbers: tuple[Digest, ...] = ()

    dealings: tuple[RecordedAct, ...] = ()
    replaces_dealings: bool = False
    """Whether `dealings` replace those on record. Otherwise they are appended."""
    refused_requests: tuple[RefusedRequest, ...] = ()

    confidential_entries: tuple[tuple[DepositKey, EntryAt], ...] = ()
    deposits: tuple[Deposited, ...] = ()
    refused_deposit: DepositKey | None = None

    record_updates: tuple[tuple[RightId, RecordUpdate], ...] = ()
    """Only the changes to shared records, because the cache keeps every delta."""
    written_items: list[WrittenItems] = field(default_factory=list)
    rights_known_elsewhere: tuple[RightId, ...] = ()

    shared_indexes: SharedIndexes | None = None
    """In the delta of a whole block, this takes the place of `entry_number` and `dealings`."""


class Execution(Struct, frozen=True):
    """The result of one entry."""

    receipt: Receipt
    delta: Delta
