"""Describe a consensus model to the reader: the faults it tolerates, and when its verdict cannot be relied on."""

from functools import partial
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.tolerance import FaultTolerance
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("models")

BEYOND_FAULT_BOUND: Final = _say("caution-beyond")
BEYOND_LINK_BOUND: Final = _say("caution-keys-beyond")
NO_BYZANTINE_OFFICE: Final = _say("caution-nobody-lied")


def describe_fault_tolerance(name: str, tolerance: FaultTolerance, others: int = 0) -> Sentence:
    """Describe the faults that the model `name` tolerates. `others` counts the members that do not validate."""
    promise = _describe_promise(name, tolerance)
    return _say("promise-of-validators", promise=promise, others=others) if others else promise


def _describe_promise(name: str, tolerance: FaultTolerance) -> Sentence:
    say = partial(_say, model=name, members=len(tolerance.powers))
    max_down = tolerance.max_down
    max_byzantine = min(tolerance.max_byzantine, max_down)
    if tolerance.hub:
        return say("promise-rests-on-one", hub=tolerance.hub)
    if tolerance.is_weighted:
        votes = {"votes": tolerance.byzantine_power, "total": tolerance.total_power}
        if max_byzantine:
            return say("promise-weighted", tolerated=max_byzantine, **votes)
        return say("promise-weighted-none", offices=tolerance.indispensable_offices, **votes)
    if not max_down:
        return say("promise-none-may-stop")
    if not max_byzantine:
        return say("promise-may-stop", tolerated=max_down)
    if max_byzantine < max_down:
        return say("promise-some-may-lie", tolerated=max_down, byzantine=max_byzantine)
    return say("promise-may-lie", tolerated=max_down)


def describe_validator_caution(validators: tuple[str, ...], others: int) -> Sentence:
    """Caution the reader that the tolerated faults are counted among the validators only."""
    return _say("caution-validators", offices=validators, count=len(validators), others=others)


def describe_model_caution(name: str) -> Sentence:
    """Describe what a reader must know of a model, which may be a plugin or a plugin's variant of a built-in one."""
    if name in MODELS:
        return _say(f"caution-{name}")
    base = next((model.name for model in MODELS.values() if model.settings is MODELS[name].settings), "")
    return _say("caution-variant" if base else "caution-plugin", model=name, base=base)
