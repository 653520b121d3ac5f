"""A YAML 1.1 library reads a consortium file as ipchain does."""

import yaml
from nacl.signing import SigningKey

from ipchain.node.keys.consortium import PublicKeys, build_consortium, format_consortium, parse_consortium
from ipchain.scenario.loader import parse


def test_norway_is_quoted_and_the_fingerprint_stays():
    scenario, _ = parse("ipchain: 1\ntitle: Norway\noffices: [NO]\n", "2026")
    keys = PublicKeys(*(SigningKey(bytes([seed]) * 32).verify_key.encode() for seed in range(4)))
    consortium = build_consortium("on", scenario, {"NO": keys})
    text = format_consortium(consortium)

    data = yaml.safe_load(text)
    assert (list(data["members"]), data["network"], data["name"], data["epoch"]) == (["NO"], "on", "2026", 1)
    assert parse_consortium(text.encode(), "file").fingerprint == consortium.fingerprint
