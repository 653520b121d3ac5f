"""Mistakes of a store: what it says before it is durable, and what it believes afterwards."""

from ipchain.node.storage import database
from ipchain.node.storage.store import Store
from ipchain.node.storage.witness import SLOT_BYTES, SLOTS, WitnessFile, WitnessSlot, encode_slot
from ipchain.office.recovery import diagnosis as recovery
from ipchain.office.recovery import record_chain as seals
from tests.support.mutants.mutant import Mutant, Plant, put

STORE = ("a-store-keeps-its-word",)
DAMAGE = ("damage-is-noticed",)


def _commits_are_not_synced(patches):
    """Set synchronous=NORMAL, and make the check of that setting expect it."""
    normal = database.PragmaSetting("synchronous", "NORMAL", 1)
    settings = tuple(normal if one.name == "synchronous" else one for one in database.SETTINGS)
    patches.setattr(database, "SETTINGS", settings)


def _witness_first(patches):
    """The witness speaks of a record that the next call will commit."""
    honest = Store._commit_with_reserve

    def early(self, sealed):
        self._components.witness.write(WitnessSlot(sealed[-1][0].position, sealed[-1][0].chain))
        honest(self, sealed)

    patches.setattr(Store, "_commit_with_reserve", early)


def _sync_again(self, slot):
    """A failed sync is tried once more. The second one finds nothing left to write, and succeeds."""
    self._file.write_at(self._next_slot * SLOT_BYTES, encode_slot(self._genesis, slot))
    try:
        self._file.sync()
    except OSError:
        self._file.sync()
    self._next_slot = (self._next_slot + 1) % SLOTS


def _row(case: recovery.StoreState, applies) -> Plant:
    """Another condition for this row of the table."""
    rows = tuple(row._replace(applies=applies) if row.state is case else row for row in recovery.RECOVERY)
    return put(recovery, "RECOVERY", rows)


def _whole_if_it_is_there(here, _before):
    """Every row that is there counts as sound."""
    return here.kept.chain if here.kept is not None and here.written is not None else None


MUTANTS = (
    Mutant(
        "m83",
        "a commit does not wait for the disk",
        "SQLite's synchronous=NORMAL",
        STORE,
        _commits_are_not_synced,
        judge="power cuts",
    ),
    Mutant(
        "m84", "the witness is written before what it speaks of", "textbook", STORE, _witness_first, judge="power cuts"
    ),
    Mutant(
        "m85",
        "bad records at the end are taken for a torn write and cut off",
        "etcd 14098; tendermint",
        DAMAGE,
        _row(recovery.StoreState.TORN_TAIL, lambda facts: facts.is_only_tail_damaged),
        judge="damage",
    ),
    Mutant(
        "m86",
        "a sync that failed is tried again and believed",
        "cockroach 37102; PostgreSQL",
        STORE,
        put(WitnessFile, "write", _sync_again),
        judge="power cuts",
    ),
    # A chain of hashes that skips empty records would be harmless, since this store has none.
    Mutant(
        "m87",
        "a broken record is accepted",
        "tendermint",
        DAMAGE,
        put(seals, "_verify_record", _whole_if_it_is_there),
        judge="damage",
    ),
)
