"""A valid value for every field of every act."""

from ipchain.rights.records.action_fields import list_action_fields

SPECIAL = {
    "kind": ("design", "design"),
    "share": ("2/4", "1/2"),
    "field": ("words", "words"),
    "entry": ("ab" * 32, "ab" * 32),
    "signed_on": ("2026-03-02", "2026-03-02"),
    "day": ("2026-03-02", "2026-03-02"),
    "reason": ("kind-not-kept", "kind-not-kept"),
    "ground": ("non-use", "non-use"),
    "duty": ("royalty", "royalty"),
    "duties": ([["EM", "annual-fee"]], "EM:annual-fee"),
    "awaits": ([["EM", "grant"]], "EM:grant"),
    "homes": ([["birch", "VE"]], "birch:VE"),
    "royalty": ({"amount": 5, "currency": "USD", "every": "3 months"}, "5 USD / 3 months"),
    "currency": ("EUR", "EUR"),
}


def example(name, kind):
    """A value as JSON and as typed."""
    if name in SPECIAL:
        return SPECIAL[name]
    if "tuple" in str(kind):
        return ([9, 35], "9,35") if "int" in str(kind) else (["EM", "AU"], "EM,AU")
    return {bool: (True, "yes"), int: (3, "3")}.get(kind, (f" the {name}, whole ", f"the {name}, whole"))


def examples(verb):
    return {name: example(name, kind) for name, kind in list_action_fields(verb).items()}


def build_full_body(verb):
    return {name: value for name, (value, _) in examples(verb).items()}
