"""Mistakes in dealings across divisions. `tests/analysis/checkers/test_scope_table.py` has a story that shows each."""

from msgspec.structs import replace

from ipchain.rights.actions import License, Record
from ipchain.rights.dealings import across_divisions, contract_matching, dealing, resolved_scope, royalties
from ipchain.rights.records.ruling import Refused
from ipchain.rights.separate_registers import own_register
from tests.support.mutants.mutant import Mutant, around, everywhere, put


def _change_slices(change):
    """Let `change` rewrite the slices of every request before they are judged."""

    def make(judge_slices):
        return lambda actions, *others, **options: judge_slices(change(list(actions)), *others, **options)

    def plant(patches):
        for module in (across_divisions, own_register):
            around(module, "judge_slices", make)(patches)

    return plant


def _drop_last(is_meant):
    return _change_slices(lambda actions: actions[:-1] if len(actions) > 1 and is_meant(actions[0]) else actions)


def _copy_royalty(actions):
    return [replace(action, royalty=actions[0].royalty) if type(action) is License else action for action in actions]


def _charge_in_each_division(patches):
    """The rules guard against this twice: one slice has the royalty, and one division keeps its account."""
    _change_slices(_copy_royalty)(patches)
    put(royalties, "_is_kept_by_earlier_division", lambda *_: False)(patches)


def _drop_classes(actions):
    return [action if type(action) is Record else replace(action, part_of=()) for action in actions]


def _keep_seller(split_off_offices):
    def split(right, offices, goods, name, _title, case):
        return split_off_offices(right, offices, goods, name, right.title, case)

    return split


def _ignore_further_freezes(is_frozen):
    return lambda act, case, parts: (case.slice is None or case.slice.is_first) and is_frozen(act, case, parts)


def _cut_record_short(cut_own_sale):
    return lambda act, scope, case: cut_own_sale(act, scope, case)[: 1 if "record" in case.reference else None]


def _build_mutant(name, mistake, plant, invariant="register-rules"):
    return Mutant(name, mistake, "own", (invariant,), plant)


MISSED_DIVISION = _build_mutant("SC1", "a dealing misses a division", _drop_last(lambda act: type(act) is not Record))
MISSED_RECORDAL = _build_mutant("SC2", "a recordal misses a division", _drop_last(lambda act: type(act) is Record))
ROYALTY_PER_DIVISION = _build_mutant(
    "SC3", "each division charges the royalty", _charge_in_each_division, "contract-once"
)
LATE_RECORDAL_PASSES_TITLE = _build_mutant(
    "SC4",
    "after a sale back, a late recordal is a new sale",
    put(contract_matching, "_was_sold_back", lambda *_: True),
    "contract-once",
)
OTHER_CLASSES = _build_mutant("SC5", "a slice covers all classes of its division", _change_slices(_drop_classes))
UNRESOLVED = _build_mutant(
    "SC6", "a request goes to one division", everywhere("ipchain.rights", "resolve_scope", lambda _: lambda *_: [])
)
SELLER_KEEPS_DIVISION = _build_mutant(
    "SC7", "what is split off stays the seller's", around(dealing, "split_off_offices", _keep_seller)
)
FREEZE_IGNORED = _build_mutant(
    "SC8", "only the first division's freeze counts", around(dealing, "is_frozen", _ignore_further_freezes)
)
NO_CROSS_CHECK = _build_mutant(
    "SC9", "other offices' divisions are not checked", put(own_register, "check_other_registers", lambda *_, **__: None)
)
ALWAYS_BARRED = _build_mutant(
    "SC10",
    "another office's division always bars a dealing",
    put(own_register, "check_other_registers", lambda *_, **__: Refused("frozen")),
)
MISSED_BY_RECORD = _build_mutant(
    "SC12", "in an own register, a `record` misses a division", around(own_register, "cut_own_sale", _cut_record_short)
)
RELEASE_IGNORED = _build_mutant(
    "SC13",
    "a further recordal revives a contract in the division where it has ended",
    put(across_divisions, "drop_released_holdings", lambda scope, *_: list(scope)),
)
ANY_OWNER = _build_mutant(
    "SC11",
    "an unstated scope includes other owners' divisions",
    put(resolved_scope, "list_grantors_holdings", lambda _act, holdings, _case: list(holdings)),
)
