"""Steps that file a right and act on it later."""

from tests.support.answers.step_runs import MARK

LATER = {"jump": "10 days"}


def file_at(office, kind="trade-mark", **terms):
    return {"register": MARK | {"at_office": office, "kind": kind, **terms}}


def act(verb, office, **terms):
    return {"id": verb, verb: {"right": "nova", "at_office": office, **terms}}
