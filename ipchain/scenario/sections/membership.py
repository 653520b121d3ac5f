"""The expectations on who is a member of the consortium, which are written under `eventually` and `at_end`.

Not here: evaluating them (`ipchain.analysis.checkers.expectations.membership`).
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.scenario.reading.binding import Key, ListOf, ReadContext, Scalar, read_offices, read_value
from ipchain.scenario.reading.parsed import ParsedMapping
from ipchain.scenario.yaml.writing import format_inline_list, format_inline_mapping


@replaceable
class Membership(Struct, frozen=True):
    """Checks who is a member according to the ledger. A suspended office is still a member.

    `members` and `suspended` list exactly these offices. A field that is None is not checked. Without `at_offices`, the
    copies of the honest members count.
    """

    at_offices: tuple[OfficeId, ...] | None = None
    member: OfficeId | None = None
    not_member: OfficeId | None = None
    members: tuple[OfficeId, ...] | None = None
    suspended: tuple[OfficeId, ...] | None = None


_OFFICE_LIST: Final = ListOf(Scalar("office"), drops_duplicates=True)

# The keys set no attribute, because they share their group with those of another check.
MEMBERSHIP_KEYS: Final = (
    Key("member", Scalar("office"), "this office is a member, suspended or not", attribute=()),
    Key("not_member", Scalar("office"), "this office is not a member", attribute=()),
    Key("members", _OFFICE_LIST, "exactly these offices are members, suspended or not", attribute=()),
    Key(
        "suspended",
        ListOf(Scalar("office"), min_length=0, drops_duplicates=True),
        "exactly these members are suspended",
        attribute=(),
    ),
)
_KEY_NAMES: Final = tuple(key.name for key in MEMBERSHIP_KEYS)


def is_about_membership(details: ParsedMapping) -> bool:
    """Return whether the mapping under `eventually` or `at_end` has a key on membership."""
    return not details.key_positions.keys().isdisjoint(_KEY_NAMES)


def read_membership(details: ParsedMapping, context: ReadContext) -> Membership | None:
    """Read a check on membership, and report the keys of other checks beside it. None if a value is invalid."""
    for name, position in details.key_positions.items():
        if name not in {*_KEY_NAMES, "at_offices"}:
            message = f"'{name}' is not said of the membership"
            context.report.add("E209", position, message, "make it an expectation of its own")
    if not details.is_whole():
        return None

    at_offices = details.fields.get("at_offices")
    values = {key.name: read_value(key, details, context) for key in MEMBERSHIP_KEYS}
    return Membership(None if at_offices is None else read_offices(at_offices, context), **values)


def write_membership(check: Membership) -> str:
    """Write the check as one line of YAML."""
    texts = {}
    for name in (*_KEY_NAMES, "at_offices"):
        value: str | Sequence[str] | None = getattr(check, name)
        if value is not None:
            texts[name] = value if isinstance(value, str) else format_inline_list(value)
    return format_inline_mapping(texts)
