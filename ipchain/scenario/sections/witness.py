"""The key `witness`: somebody outside the consortium who keeps the fingerprint of the newest block.

Not here: its looks (`ipchain.metrics.witness`), and the witness file of an office's store (`ipchain.node.storage`).
"""

from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from ipchain.names import Micros, OfficeId
from ipchain.scenario.reading.binding import (
    OFFICES,
    Context,
    ExclusiveMinimum,
    Group,
    Key,
    Scalar,
    build,
    read_offices,
    write_fields,
)
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.yaml.writing import Line, in_braces
from ipchain.structs import replaceable

WITNESS_AGREES: Final = "witness-agrees"
TIME_TO_WITNESSED: Final = "time_to_witnessed"


@replaceable
class Witness(Struct, frozen=True):
    """It looks at each multiple of `every_us`, at every ledger on which an office of `reads` sits."""

    reads: tuple[OfficeId, ...]
    every_us: Micros
    settles_after_us: Micros = 0


WITNESS: Final = Group(
    "witness",
    (
        Key("reads", OFFICES, "the offices whose ledger it reads", default="all", read=read_offices),
        Key(
            "every",
            Scalar("duration"),
            "the time between two looks",
            required=True,
            above=ExclusiveMinimum(0, "a witness needs time between two looks", "write 'every: 6 h', for example"),
        ),
        Key("settles_after", Scalar("duration"), "how long a fingerprint takes to become public", default="0 s"),
    ),
    value=Witness,
)


def parse_witness(top: ParsedMapping, context: Context) -> Witness | None:
    """None where the scenario has no such key, or an invalid one."""
    block = top.block("witness")
    return None if block is None else build(WITNESS, block, context, reads=context.offices)


def check_has_witness(top: ParsedMapping, report: ProblemReport) -> None:
    """Report the expectations on a witness in a file that has none (E209). With a switch off, expectations rest."""
    for block in () if top.key_positions.keys() & {"witness", "switched_off"} else top.blocks("expect"):
        leaf = block.leaf(block.word) or (block.block("limit") or block).leaf("metric")
        if leaf and leaf.text in {WITNESS_AGREES, TIME_TO_WITNESSED}:
            report.add("E209", leaf.spot, *without_witness(leaf.text))


def without_witness(word: str) -> tuple[str, str]:
    """The message and the remedy for a word that needs a witness."""
    return f"'{word}' needs a witness, and this scenario has none", "add 'witness: {every: 6 h}'"


def witness_lines(witness: Witness | None) -> Iterator[Line]:
    """The key as a line of a scenario file; nothing without a witness."""
    if witness is not None:
        yield Line(f"witness: {in_braces(write_fields(WITNESS.fields, witness))}", "witness")
