"""Explain why an assumed fact would have no effect: no rule reads it, or another fact decides its point."""

from collections.abc import Sequence
from typing import Final

from ipchain.rights.legal_effects.dealing_law import RECORD_WITHIN
from ipchain.rights.office_law.legal_profile import Effect, Kind, LegalProfile, OppositionMode
from ipchain.rights.records.items import RENEWAL_FEE

_FEE: Final = f"duties.{RENEWAL_FEE}"
_UNREAD_KEYS: Final = (
    f"{_FEE}.while",
    f"{_FEE}.counts_from",
    f"{_FEE}.surcharge_monthly",
    "representation.required_if",
)

_DECIDING_KEYS: Final = {
    f"{_FEE}.due": "protection.term",
    f"{_FEE}.every": "protection.term",
    f"{_FEE}.runs_from": "protection.term_from",
    f"{_FEE}.opens": "protection.renewal_opens",
    f"{_FEE}.grace": "protection.grace",
}
"""The dates of the renewal fee follow from the term of protection."""

_DECIDING_KEYS_IF_RENEWABLE: Final = {"protection.at_least": "protection.term"}
_DECIDING_KEYS_IF_NOT_RENEWABLE: Final = {
    "protection.grace": "duties.annual-fee.grace",
    "protection.renewal_opens": "duties.annual-fee.opens",
    "protection.most": "protection.term",
}


def explain_unused_fact(path: str, profiles: Sequence[LegalProfile]) -> tuple[str, str] | None:
    """Return a message and an alternative, or None if the fact has an effect. `profiles` are the laws assuming it."""
    if path.endswith(_UNREAD_KEYS):
        return f"no rule reads '{path}'", ""

    if path.startswith(RECORD_WITHIN) and profiles and not any(map(_has_race_notice, profiles)):
        return _explain_overruled(path, "transfer.effect", Effect.RACE_NOTICE.value)

    if path.startswith("madrid.opposition_") and path != "madrid.opposition_after_18":
        modes = {
            profile.opposition[Kind.TRADE_MARK].mode.value
            for profile in profiles
            if Kind.TRADE_MARK in profile.opposition
        }
        if modes == {OppositionMode.NONE}:
            return _explain_overruled(path, "registers.trade-mark.opposition.mode", "pre")

    if ".consent.exclusive_license." in path:
        general_path = path.replace("exclusive_license", "license")
        for profile in profiles:
            general, special = profile.fact(general_path), profile.fact(path)
            if general and special and general.value and not special.value:
                return _explain_overruled(path, general_path, "no")

    if deciding_path := _find_deciding_path(path, profiles):
        return f"'{path}' has no effect here: another fact decides this", f"assume '{deciding_path}' instead"
    return None


def _has_race_notice(profile: LegalProfile) -> bool:
    effects = (profile.fact(path, kind) for path in ("transfer.effect", "licence.effect") for kind in Kind)
    return any(fact is not None and fact.value is Effect.RACE_NOTICE for fact in (*effects, *profile.facts.values()))


def _explain_overruled(path: str, deciding_path: str, value: str) -> tuple[str, str]:
    return f"'{path}' has no effect here: another fact decides this", f"also assume '{deciding_path}: {value}'"


def _find_deciding_path(path: str, profiles: Sequence[LegalProfile]) -> str:
    """Find the fact on terms or fees that all these offices read in place of this one. Empty if there is none."""
    if not path.startswith("registers."):
        return ""
    kind = Kind(path.split(".")[1])
    renewable_values = {profile.protection[kind].renewable.value for profile in profiles if kind in profile.protection}

    deciding_keys = dict(_DECIDING_KEYS)
    if renewable_values == {True}:
        deciding_keys |= _DECIDING_KEYS_IF_RENEWABLE
    elif renewable_values == {False}:
        deciding_keys |= _DECIDING_KEYS_IF_NOT_RENEWABLE
        if kind is Kind.DESIGN:
            del deciding_keys["protection.renewal_opens"]  # it applies to a Hague registration that is renewed there
    for key, deciding_key in deciding_keys.items():
        if path.endswith(f".{key}"):
            return path.removesuffix(key) + deciding_key
    return ""
