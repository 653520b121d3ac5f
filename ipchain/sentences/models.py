"""Describe a consensus model to the reader: the faults it tolerates, and when its verdict cannot be relied on."""

from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("models")

BEYOND_FAULT_BOUND: Final = _say("caution-beyond")
BEYOND_LINK_BOUND: Final = _say("caution-keys-beyond")
NO_BYZANTINE_OFFICE: Final = _say("caution-nobody-lied")


def describe_fault_tolerance(name: str, members: int, others: int = 0) -> Sentence:
    """Describe the faults that a model tolerates among `members` validators, beside `others` that do not validate."""
    model = MODELS[name]
    tolerated = model.tolerated(members)
    if model.trust == "may lie":
        key = "promise-may-lie"
    elif model.rests_on_one(members):
        key = "promise-rests-on-one"
    else:
        key = "promise-may-stop" if tolerated else "promise-none-may-stop"
    promise = _say(key, model=model.name, members=members, tolerated=tolerated)
    return _say("promise-of-validators", promise=promise, others=others) if others else promise


def describe_validator_caution(validators: tuple[str, ...], others: int) -> Sentence:
    """Caution the reader that the tolerated faults are counted among the validators only."""
    return _say("caution-validators", offices=validators, count=len(validators), others=others)


def describe_model_caution(name: str) -> Sentence:
    """Describe what a reader must know of a model, which may be a plugin or a plugin's variant of a built-in one."""
    if name in MODELS:
        return _say(f"caution-{name}")
    base = next((model.name for model in MODELS.values() if model.settings is MODELS[name].settings), "")
    return _say("caution-variant" if base else "caution-plugin", model=name, base=base)
