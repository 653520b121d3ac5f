"""Generate ids for the steps, loads, faults and expectations that a scenario file leaves unnamed."""

import re
from collections.abc import Iterator, Sequence

from ipchain.scenario.reading.parsed import ParsedMapping


def assign_ids(blocks: Sequence[ParsedMapping], prefix: str) -> Iterator[tuple[str, ParsedMapping]]:
    """Yield each block with its written id, or with a generated one such as `step-3`."""
    written_ids = (block.get("id", str) for block in blocks)
    taken_ids = {written_id for written_id in written_ids if written_id is not None}
    for number, block in enumerate(blocks, 1):
        yield block.get("id", str) or generate_id(prefix, number, taken_ids), block


def generate_id(prefix: str, number: int, taken_ids: set[str]) -> str:
    """Generate an id that is not in `taken_ids`, and add it there."""
    new_id = f"{prefix}-{number}"
    while new_id in taken_ids:
        new_id += "-x"
    taken_ids.add(new_id)
    return new_id


def find_generated_number(entry_id: str, prefix: str) -> int | None:
    """Return the number in an id such as `step-3`, or None for an id that the author chose."""
    match = re.fullmatch(rf"{prefix}-([0-9]+)(?:-x)*", entry_id)
    return int(match[1]) if match else None


def is_misnumbered(step_id: str, number: int) -> bool:
    """Return whether a generated id holds another number than the step's place in the file. It counts dates too."""
    return find_generated_number(step_id, "step") not in {None, number}
