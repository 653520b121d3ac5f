"""A ledger with `role: registry`: the steps `enrol`, `merge` and `split`, and what a file must keep to.

Not here: what the registry does (`ipchain.identity.holders`, `ipchain.interop.registry`).
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.identity import holders
from ipchain.identity.holder_names import Spelling, in_latin
from ipchain.names import OfficeId, PartyId
from ipchain.scenario.reading.binding import Context, Fields, Key, ListOf, OneOf, Scalar, dataclass_key
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport, leaves
from ipchain.structs import replaceable


@replaceable
class Enrol(Struct, frozen=True):
    """An office tells the registry how it spells a holder. The registry matches by the spelling, never by `party`."""

    party: PartyId
    at_office: OfficeId
    name: str
    country: str
    address: str = ""


@replaceable
class Correction(Struct, frozen=True):
    """merge, split: an office asks for a correction of these enrolments."""

    enrolments: tuple[str, ...]
    at_office: OfficeId


def holder_request(step: str, verb: str, act: Enrol | Correction) -> holders.HolderAct:
    """The entry of a step. A record is named after the step that enrolled it."""
    if isinstance(act, Enrol):
        return holders.Enrol(step, act.party, Spelling(in_latin(act.name), act.country.upper(), in_latin(act.address)))
    return holders.Merge(*act.enrolments) if verb == "merge" else holders.Split(act.enrolments)


def _check_enrol(fields: Fields, details: ParsedMapping, context: Context) -> None:
    report, country = context.report, fields.get("country", "DE")
    if not (len(country) == 2 and country.isascii() and country.isalpha()):
        report.add("E301", details.fields["country"].spot, "a country is written as two letters", "write 'country: DE'")
    for key in ("name", "address"):
        if (length := len(in_latin(fields.get(key, "")))) > holders.MOST_CHARACTERS:
            said = f"in Latin letters this has {length:,} characters; {holders.MOST_CHARACTERS} are allowed"
            report.add("E302", details.fields[key].spot, said, "shorten it")
    if "name" in fields and not any(letter.isalnum() for letter in in_latin(fields["name"])):
        report.add("E302", details.fields["name"].spot, "this name has no letter or digit", "write the holder's name")


def _check_merge(fields: Fields, details: ParsedMapping, context: Context) -> None:
    if "enrolments" in fields and len(fields["enrolments"]) != 2:
        said, note = "a merge names two different enrolments", "name one of each holder"
        context.report.add("E302", details.fields["enrolments"].spot, said, note)


_ASKS: Final = Key("at_office", Scalar("office"), "the office that asks; a second must ask the same", required=True)
_STEPS: Final = ListOf(Scalar("step"), unique=True)

ENROL: Final = dataclass_key(
    "enrol",
    Enrol,
    "an office tells the registry how it spells a holder, and gets the identifier",
    Key("party", Scalar("party"), "who it really is; only the measures use this", required=True),
    Key("at_office", Scalar("office"), "the office that spells it so", required=True),
    Key("name", Scalar("text"), "the holder's name, in any script", required=True),
    Key("country", Scalar("text"), "the holder's country, in two letters", required=True),
    Key("address", Scalar("text"), "the holder's address", default="none"),
    check=_check_enrol,
)
MERGE: Final = dataclass_key(
    "merge",
    Correction,
    "two holders of the registry are one",
    Key("enrolments", _STEPS, "two steps with 'enrol', one of each holder", required=True),
    _ASKS,
    check=_check_merge,
)
SPLIT: Final = dataclass_key(
    "split",
    Correction,
    "some spellings of a holder are another holder",
    Key("enrolments", _STEPS, "the steps with 'enrol' that get an identifier of their own", required=True),
    _ASKS,
)
HOLDER_VERBS: Final = frozenset({"enrol", "merge", "split"})

ROLE: Final = Key(
    "role",
    OneOf("role of a ledger", {"registry": "it keeps the event keys of its offices, and the holders, for all ledgers"}),
    "what the ledger is for, if not for rights",
    default="none",
)


def registries_in(top: ParsedMapping) -> list[str]:
    """The ledgers that the file calls a registry."""
    ledgers = block.fields if (block := top.block("ledgers")) else {}
    return [name for name, one in ledgers.items() if isinstance(one, ParsedMapping) and one.leaf("role")]


def check_holder_steps(top: ParsedMapping, report: ProblemReport) -> None:
    """These steps need a registry (E412), and a correction names enrolments (E404)."""
    steps = top.blocks("steps")
    verbs = {step.get("id", str): step.word for step in steps}
    for step in steps:
        details = step.block(step.word) if step.word in HOLDER_VERBS else None
        if details is not None and not registries_in(top):
            note = "add a ledger with 'role: registry' under 'ledgers', and link it with the others"
            report.add("E412", step.key_positions[step.word], f"'{step.word}' needs a registry", note)
        for leaf in leaves(named) if details and (named := details.fields.get("enrolments")) else ():
            if verbs.get(leaf.text, "") not in {"enrol", ""}:
                said = f"'{leaf.text}' is a step with '{verbs[leaf.text]}', not with 'enrol'"
                report.add("E404", leaf.spot, said, "name the step that enrolled the holder")


def is_for_the_registry(entry: ParsedMapping) -> bool:
    """True for a step or fault about a holder or an event key."""
    details = entry.block(entry.word)
    is_key = entry.word in {"key", "rotate-key"} and details is not None
    return entry.word in HOLDER_VERBS or (
        is_key and details is not None and details.get("role", str) in {None, "event"}
    )


def without_registry(entry: ParsedMapping, ledgers: Sequence[str], registry: str) -> list[str]:
    """The ledgers that an entry can mean. What is about rights does not mean the registry, if it has another."""
    details = entry.block(entry.word)
    is_about_rights = "rate" in entry.fields or entry.word == "recognise" or (details and "right" in details.fields)
    return [name for name in ledgers if name != registry or not is_about_rights or len(ledgers) == 1]
