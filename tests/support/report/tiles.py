"""Read the tiles of a run as text."""

from ipchain.report.measure_tiles import build_measure_tiles


def read_tiles(facts, language="en"):
    """Map the key of each tile to its value and label. With several ledgers, a key begins with the ledger's name."""
    return {
        f"{tile.ledger} {tile.key}".strip(): f"{tile.value.in_language(language)} {tile.label.in_language(language)}"
        for tile in build_measure_tiles(facts)
    }
