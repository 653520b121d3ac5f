"""Lists a right with its divisions, and says which of them has an office or a class."""

from collections.abc import Callable, Collection, Iterator, Mapping
from datetime import date
from itertools import count

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.rights.records.right import Right

RightLookup = Callable[[RightId], Right | None]


def walk_family(name: RightId, find_right: RightLookup) -> Iterator[Right]:
    """Yield the right, then every right that was split off it, each before its own divisions."""
    right = find_right(name)
    if right is None:
        return
    yield right
    for number in count(2):
        division = find_right(RightId(f"{name}/{number}"))
        if division is None:
            return
        if division.divided_from == name:
            yield from walk_family(division.id, find_right)


def list_family(right: Right, find_right: RightLookup) -> list[Right]:
    """List the right as it was filed and all its divisions, as far as this ledger has them."""
    root = right
    while root.divided_from < root.id and (parent := find_right(root.divided_from)):
        root = parent
    family = {member.id: member for member in (*walk_family(root.id, find_right), right)}
    return list(family.values())


def is_validated(name: str, find_right: RightLookup) -> bool:
    """Return whether the right is a European patent that has passed to its states, in any of its divisions."""
    return any(right.is_validated for right in walk_family(RightId(name.partition("/")[0]), find_right))


def compute_twin_key(right: Right) -> str:
    """Compute what a right shares with its twins: a mark its words, and any other right its first filing."""
    return normalise_mark(right.words) if right.kind is Kind.TRADE_MARK else right.first_filing_id


def walk_twins(right: Right, twin_index: Mapping[str, Collection[RightId]], find_right: RightLookup) -> Iterator[Right]:
    """Yield the right's first filing and the twins that the index lists, with their divisions."""
    for name in (right.first_filing_id, *twin_index.get(compute_twin_key(right), ())):
        yield from walk_family(name, find_right)


def is_within(name: str, ancestor: str) -> bool:
    """Return whether a right is this other one, or was split off it."""
    return f"{name}/".startswith(f"{ancestor}/")


def list_relatives(name: RightId, find_right: RightLookup) -> list[RightId]:
    """List the stored rights that are shared together with this one: its parent, its basis and its divisions."""
    right = find_right(name)
    if right is None:
        return []
    sources = [right.divided_from]
    if right.basis:
        sources.append(right.basis.right)
    if right.international:
        sources.append(right.international.basic_right_id)

    relatives = [source for source in sources if find_right(source)]
    number = 2  # divisions are named NAME/2, NAME/3, and so on
    while find_right(division := RightId(f"{name}/{number}")):
        relatives.append(division)
        number += 1
    return relatives


def has_designations_kept_by(office: OfficeId, right: Right) -> bool:
    """Return whether the office keeps the right's international registration, and not all designations were sold."""
    international = right.international
    if international is None or international.renewing_office != office:
        return False
    routes = {part.route for part in right.parts} | {designation.route for designation in right.pending_designations}
    return international.route in routes


def is_at(office: OfficeId, right: Right, today: date) -> bool:
    """Return whether the right is in this office's register, or is about to be."""
    if office == INTERNATIONAL_BUREAU and has_designations_kept_by(office, right):
        return True
    return bool(right.find_part(office, today) or right.find_designation(office) or office in right.remote_offices)


def find_encumbered_classes(
    goods: tuple[int, ...], offices: Collection[OfficeId], right: Right, today: date
) -> set[int]:
    """Find the classes that a licence or interest for these goods and offices covers in this one division."""
    return {
        nice_class
        for office in offices
        if is_at(office, right, today)
        for nice_class in goods or right.nice_classes
        if not right.has_assigned_goods((nice_class,), office, today)
    }
