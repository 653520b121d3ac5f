"""Stores with real records on a faulty disk, and hands to reach into them."""

from fractions import Fraction
from functools import cache
from pathlib import Path
from random import Random

from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.node.storage.opening import create_store, open_store
from ipchain.node.storage.reserve import ReserveLimits
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.office.recovery.record_kinds import StoredRecord, encode_for_store
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.node.faulty_disk import FaultyDisk, File
from tests.support.node.faulty_folder import Folder, home

IDENTITY = StoreIdentity("test", "EM", b"k" * 32)
LIMITS = ReserveLimits(reserve_bytes=4096, min_free_bytes=0, checkpoint_pages=100)
PLACE = Path("node")
DATABASE, LOG, WITNESS = "node/ledger.db", "node/ledger.db-wal", "node/safety.w"

SETTINGS = {"raft": RaftSettings(), "pbft": PbftSettings()}


@cache
def real_records(model):
    """What one office of a short simulated run has persisted, as records of a store."""
    offices = generate_office_codes(4)
    load = build_filing_load(Fraction(2), offices, 0, 8 * SECOND)
    scenario = generate_scenario(
        SETTINGS[model], offices, build_uniform_network(5 * MILLISECOND), seed=1, duration_us=20 * SECOND, load=(load,)
    )
    world = SimulatedWorld(scenario)
    world.run()
    return tuple(encode_for_store(record) for record in world.hosts[offices[1]].disk.durable_records)


def made_records(count, seed=0, sizes=(20, 60, 300)):
    """Records of no meaning, every third of them no promise."""
    rng = Random(f"records {seed}")
    return tuple(
        StoredRecord("log" if number % 3 == 2 else "safety", b"%d:" % number + rng.randbytes(rng.choice(sizes)))
        for number in range(count)
    )


def bodies(records):
    return tuple(record.body for record in records)


def opened(disk, identity=IDENTITY, limits=LIMITS, audit=None, place=PLACE):
    return open_store(place, identity, limits=limits, audit=audit, home=home(disk))


def new_disk(limits=LIMITS):
    """A disk with an empty store."""
    disk = FaultyDisk()
    create_store(PLACE, IDENTITY, limits=limits, home=home(disk))
    return disk


def filled_disk(records, *, closed=True, one_by_one=True):
    """A disk with these records; when not closed, they are in the write-ahead log, as after a kill."""
    disk = new_disk()
    store = opened(disk).store
    for record in records if one_by_one else ():
        store.append([record])
    if not one_by_one:
        store.append(records)
    if closed:
        store.close()
    return at_rest(disk)


def copied(disk):
    """Another disk at rest with the same files."""
    fresh = FaultyDisk()
    fresh.names = {name: File(file.seen) for name, file in disk.names.items()}
    return at_rest(fresh)


def at_rest(disk):
    """The same disk, everything durable, in no process's hands."""
    disk.after_kill()
    for file in disk.names.values():
        file.durable = bytearray(file.seen)
        file.waiting.clear()
    disk.durable_names = dict(disk.names)
    disk.waiting_names.clear()
    return disk


def edit(disk, *statements):
    """Change the database by SQL, behind the store's back."""
    database = Folder(disk, PLACE).connect("ledger.db")
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    for sql, values in statements:
        database.run(sql, values)
    database.run("PRAGMA wal_checkpoint(TRUNCATE)")
    database.close()
    at_rest(disk)


def spoil(disk, place, column="body", table="records"):
    """Flip one bit of what one place has in one column."""
    ((value,),) = _ask(disk, f"SELECT {column} FROM {table} WHERE place = ?", (place,))
    damaged = value ^ 1 if isinstance(value, int) else bytes([value[0] ^ 4]) + value[1:]
    edit(disk, (f"UPDATE {table} SET {column} = ? WHERE place = ?", (damaged, place)))


def flip(disk, name, offset, bit=0):
    """Flip one bit on the medium, and in what is read from it."""
    file = disk.names[name]
    for content in (file.seen, file.durable):
        content[offset] ^= 1 << bit


def written_log(disk):
    """What the write-ahead log holds, without the zeros that make it long."""
    return bytes(disk.names[LOG].seen).rstrip(b"\0")


def rot_bytes(disk, name, content):
    """Flip one bit of this content wherever it stands; pages keep old copies in their free space."""
    seen = disk.names[name].seen
    at = seen.find(content)
    assert at >= 0
    while at >= 0:
        flip(disk, name, at + len(content) // 2)
        at = seen.find(content, at + 1)


def _ask(disk, sql, values):
    database = Folder(disk, PLACE).connect("ledger.db")
    database.run("PRAGMA locking_mode=EXCLUSIVE")
    rows = database.run(sql, values)
    database.close()
    at_rest(disk)
    return rows
