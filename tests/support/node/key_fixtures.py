"""Offices with keys in temporary folders, at the least cost of a passphrase."""

from ipchain.identity.secret import Secret
from ipchain.node.keys import build_consortium, make_keys
from ipchain.node.keys.key_file import MIN_COST
from ipchain.scenario.loader import load

NETWORK = "pacific"
PASSPHRASE = Secret(b"correct horse battery staple")


def cards_of(folder, scenario, passphrase=None):
    """Keys of every office of the scenario, each in a folder of its own; the cards."""
    return [make_keys(folder / one.code, NETWORK, one.code, passphrase, MIN_COST) for one in scenario.offices]


def consortium_in(folder, name="cable-cut"):
    """The consortium of a shipped scenario, with test keys beside it."""
    scenario = load(name)
    return build_consortium(NETWORK, scenario, {card.office: card.keys for card in cards_of(folder, scenario)})
