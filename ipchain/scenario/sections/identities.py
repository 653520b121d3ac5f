"""The steps `enrol`, `merge` and `split`, and the checks for a ledger with `role: registry`.

A registry keeps the identities of right holders, and the event keys of its offices, for all other ledgers. Its rules
are in `ipchain.identity.holders` and `ipchain.interop.registry`.
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.foundation.structs import replaceable
from ipchain.identity import holders
from ipchain.identity.holder_names import Spelling, transliterate
from ipchain.scenario.reading.binding import Fields, Key, ListOf, OneOf, ReadContext, Scalar, make_dataclass_key
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport, iter_scalars


@replaceable
class Enrol(Struct, frozen=True):
    """An office's enrolment of a holder's name and address. The registry matches by spelling, never by `party`."""

    party: PartyId
    at_office: OfficeId
    name: str
    country: str
    address: str = ""


@replaceable
class Correction(Struct, frozen=True):
    """An office's request to merge or split the holders of these enrolments."""

    enrolments: tuple[str, ...]
    at_office: OfficeId


def build_holder_request(step_id: str, verb: str, act: Enrol | Correction) -> holders.HolderAct:
    """Build the registry's entry for a step. A record gets the id of the step that enrolled it."""
    if isinstance(act, Enrol):
        spelling = Spelling(transliterate(act.name), act.country.upper(), transliterate(act.address))
        return holders.EnrolHolder(step_id, act.party, spelling)
    if verb == "merge":
        return holders.MergeHolders(*act.enrolments)
    return holders.SplitHolder(act.enrolments)


def _check_enrol(fields: Fields, details: ParsedMapping, context: ReadContext) -> None:
    report = context.report
    country = fields.get("country")
    if country is not None and not (len(country) == 2 and country.isascii() and country.isalpha()):
        report.add(
            "E301", details.fields["country"].position, "a country is written as two letters", "write 'country: DE'"
        )

    for key in ("name", "address"):
        length = len(transliterate(fields.get(key, "")))
        if length > holders.MAX_CHARACTERS:
            message = f"in Latin letters this has {length:,} characters; {holders.MAX_CHARACTERS} are allowed"
            report.add("E302", details.fields[key].position, message, "shorten it")

    if "name" in fields and not any(character.isalnum() for character in transliterate(fields["name"])):
        report.add(
            "E302", details.fields["name"].position, "this name has no letter or digit", "write the holder's name"
        )


def _check_merge(fields: Fields, details: ParsedMapping, context: ReadContext) -> None:
    if "enrolments" in fields and len(fields["enrolments"]) != 2:
        message = "a merge names two different enrolments"
        context.report.add("E302", details.fields["enrolments"].position, message, "name one of each holder")


_REQUESTING_OFFICE: Final = Key(
    "at_office", Scalar("office"), "the office that asks; a second must ask the same", is_required=True
)
_STEPS: Final = ListOf(Scalar("step"), drops_duplicates=True)

ENROL: Final = make_dataclass_key(
    "enrol",
    Enrol,
    "an office tells the registry how it spells a holder, and gets the identifier",
    Key("party", Scalar("party"), "who it really is; only the measures use this", is_required=True),
    Key("at_office", Scalar("office"), "the office that spells it so", is_required=True),
    Key("name", Scalar("text"), "the holder's name, in any script", is_required=True),
    Key("country", Scalar("text"), "the holder's country, in two letters", is_required=True),
    Key("address", Scalar("text"), "the holder's address", default="none"),
    check=_check_enrol,
)
MERGE: Final = make_dataclass_key(
    "merge",
    Correction,
    "two holders of the registry are one",
    Key("enrolments", _STEPS, "two steps with 'enrol', one of each holder", is_required=True),
    _REQUESTING_OFFICE,
    check=_check_merge,
)
SPLIT: Final = make_dataclass_key(
    "split",
    Correction,
    "some spellings of a holder are another holder",
    Key("enrolments", _STEPS, "the steps with 'enrol' that get an identifier of their own", is_required=True),
    _REQUESTING_OFFICE,
)
HOLDER_VERBS: Final = frozenset({"enrol", "merge", "split"})

LEDGER_ROLE: Final = Key(
    "role",
    OneOf("role of a ledger", {"registry": "it keeps the event keys of its offices, and the holders, for all ledgers"}),
    "what the ledger is for, if not for rights",
    default="none",
)


def list_registries(top: ParsedMapping) -> list[str]:
    """List the names of the ledgers that have `role: registry`."""
    ledgers = top.get_mapping("ledgers")
    if ledgers is None:
        return []
    return [
        name
        for name, ledger in ledgers.fields.items()
        if isinstance(ledger, ParsedMapping) and ledger.get_scalar("role")
    ]


def check_holder_steps(top: ParsedMapping, report: ProblemReport) -> None:
    """Report a step on holders without a registry (E412), and a merge or split of steps that enrol nobody (E404)."""
    steps = top.blocks("steps")
    verbs_by_id = {step.get("id", str): step.type_key for step in steps}
    for step in steps:
        details = step.get_mapping(step.type_key) if step.type_key in HOLDER_VERBS else None
        if details is None:
            continue
        if not list_registries(top):
            note = "add a ledger with 'role: registry' under 'ledgers', and link it with the others"
            report.add("E412", step.key_positions[step.type_key], f"'{step.type_key}' needs a registry", note)

        enrolments = details.fields.get("enrolments")
        if enrolments is None:
            continue
        for leaf in iter_scalars(enrolments):
            verb = verbs_by_id.get(leaf.text)
            if verb and verb != "enrol":
                message = f"'{leaf.text}' is a step with '{verb}', not with 'enrol'"
                report.add("E404", leaf.position, message, "name the step that enrolled the holder")


def is_for_the_registry(entry: ParsedMapping) -> bool:
    """Return whether a step or fault concerns a holder or an event key."""
    if entry.type_key in HOLDER_VERBS:
        return True
    if entry.type_key not in {"key", "rotate-key"}:
        return False
    details = entry.get_mapping(entry.type_key)
    return details is not None and details.get("role", str) in {None, "event"}


def list_candidate_ledgers(entry: ParsedMapping, ledgers: Sequence[str], registry: str) -> list[str]:
    """List the ledgers that an entry can refer to. For an entry about rights, omit the registry unless it is alone."""
    details = entry.get_mapping(entry.type_key)
    is_load = "rate" in entry.fields
    names_right = details is not None and "right" in details.fields
    is_about_rights = is_load or names_right or entry.type_key == "recognise"
    if not is_about_rights or len(ledgers) == 1:
        return list(ledgers)
    return [name for name in ledgers if name != registry]
