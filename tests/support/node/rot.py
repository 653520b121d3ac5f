"""Corruption of files at rest: wrong bits, sectors and pages.

Each function takes a disk and a random source, damages one file, and describes the damage.
"""

from tests.support.node.faulty_disk import SECTOR
from tests.support.node.storage_cases import DATABASE, LOG, WITNESS, flip


def flipped_bit(disk, rng):
    name = _some_file(disk, rng)
    offset, bit = rng.randrange(len(disk.names[name].seen)), rng.randrange(8)
    flip(disk, name, offset, bit)
    return f"bit {bit} of byte {offset} of {name} flipped"


def rotten_sector(disk, rng):
    name, start = _some_sector(disk, rng)
    bits = rng.randint(1, 8)
    for _ in range(bits):
        flip(disk, name, min(start + rng.randrange(SECTOR), len(disk.names[name].seen) - 1), rng.randrange(8))
    return f"{bits} bits of the sector at {start} of {name} flipped"


def zeroed_sector(disk, rng):
    name, start = _some_sector(disk, rng)
    _put(disk, name, start, bytes(SECTOR))
    return f"sector at {start} of {name} zeroed"


def misdirected_sector(disk, rng):
    name, start = _some_sector(disk, rng)
    other = _sector_of(disk, name, rng)
    content = bytes(disk.names[name].seen[start : start + SECTOR])
    _put(disk, name, other, content)
    return f"sector at {start} of {name} landed at {other}"


def lost_end(disk, rng):
    name = _some_file(disk, rng)
    size = rng.randrange(len(disk.names[name].seen))
    del disk.names[name].seen[size:]
    return f"{name} ends at {size}"


def stale_sector(disk, rng, earlier):
    """`earlier` are the same files as they once were."""
    name, start = _some_sector(disk, rng)
    old = earlier.get(name, b"")[start : start + SECTOR]
    _put(disk, name, start, old)
    return f"sector at {start} of {name} is as it once was ({len(old)} bytes)"


def stale_page(disk, rng, earlier):
    name = _some_file(disk, rng)
    start = rng.randrange(len(disk.names[name].seen)) // 4096 * 4096
    old = earlier.get(name, b"")[start : start + 4096]
    _put(disk, name, start, old)
    return f"page at {start} of {name} is as it once was ({len(old)} bytes)"


ROT = (flipped_bit, rotten_sector, zeroed_sector, misdirected_sector, lost_end)
STALE = (stale_sector, stale_page)


def _some_file(disk, rng):
    there = [name for name in (DATABASE, LOG, WITNESS) if name in disk.names and disk.names[name].seen]
    return rng.choice(there)


def _some_sector(disk, rng):
    name = _some_file(disk, rng)
    return name, _sector_of(disk, name, rng)


def _sector_of(disk, name, rng):
    return rng.randrange(len(disk.names[name].seen)) // SECTOR * SECTOR


def _put(disk, name, start, content):
    for image in (disk.names[name].seen, disk.names[name].durable):
        image[start : start + len(content)] = content[: max(0, len(image) - start)]
