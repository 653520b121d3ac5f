"""The keys by which a replica indexes the dealings in a right, so that a rule need not read them all."""

from typing import Literal

from ipchain.rights.actions import Assign, EndLicence, License
from ipchain.rights.records.recorded_act import RecordedAct

DealingKey = tuple[Literal["request", "contract", "is-about-licence", "refused-at", "refused-with-day"], object]


def list_dealing_keys(act: RecordedAct) -> list[DealingKey]:
    """List the keys under which a dealing is found."""
    keys: list[DealingKey] = [
        ("request", (act.register, act.reference)),
        ("contract", act.contract),
        ("is-about-licence", isinstance(act.action, License | EndLicence)),
    ]
    if act.refusal:
        keys += [("refused-at", act.register), ("refused-with-day", get_signing_day(act))]
    return keys


def get_signing_day(act: RecordedAct) -> int:
    """Return the day that an assignment or a licence states, as an ordinal. Otherwise 0."""
    return act.action.signed_on if isinstance(act.action, Assign | License) else 0
