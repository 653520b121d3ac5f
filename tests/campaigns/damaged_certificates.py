"""The example verifier and `ipchain verify` on damaged copies of the test vectors.

    python -m tests.campaigns.damaged_certificates [COPIES] [--seed SEED] [--divided]

A copy is damaged in its text, in its bytes, or in one of its values. Some are then signed again by the issuer, and some
by every office, so that no signature hides a difference in a later rule. For others the keys file is changed.
`--divided` takes only the certificates that an entry reached through another division.
The exit code is 1 if the two verdicts differ, or if a change that nobody signed is confirmed.
"""

import argparse
import base64
import contextlib
import json
import random
import runpy
import sys
from collections import Counter
from copy import deepcopy
from functools import cache, reduce
from hashlib import sha256
from operator import getitem
from types import SimpleNamespace

from msgpack import packb, unpackb
from nacl.signing import SigningKey

from ipchain.errors import EncodingError
from ipchain.report.verification import verify_certificate
from ipchain.rights.actions import decode_action
from tests.support.paths import ROOT

EXAMPLE = ROOT / "examples/verify_certificate.py"
VECTORS = EXAMPLE.with_name("certificate-vectors.json")
example = SimpleNamespace(**runpy.run_path(str(EXAMPLE)))

ISSUER, HEADER, PROPOSER, PROPOSED_AT, ENTRY, PLACE, PATH, PROOF, SIGNATURE, VOUCHERS = range(1, 11)
MALFORMED = (TypeError, ValueError, LookupError, AttributeError)
ODD_VALUES = (None, True, False, 0, -1, 1.0, 2**53 + 1, 2**64 - 1, "", "EM", "KR", b"", bytes(32), [], [[]], {})
WORDS = ("ann", "bob", "mark", "words", "registered", "expired", "pledge", "patent", "AU", "EM", "JP", "pbft", "take")
DIVISION_CASES = "across divisions"
ENCODINGS = ("utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "cp1252")


@cache
def vectors():
    return json.loads(VECTORS.read_text(encoding="utf-8"))


def files_of(case):
    return case["certificate"].encode(), json.dumps(vectors()["keys"][case["keys"]]).encode()


def files_of_byte_case(case):
    return tuple(
        base64.b64decode(case[name]).ljust(case.get(f"{name}_size", 0), b" ") for name in ("certificate", "keys")
    )


def answer_of_example(text, keys, verifier=example):
    try:
        return verifier.verify(text, keys)[0], ""
    except verifier.Refused as refusal:
        return refusal.verdict, refusal.reason


def armoured(data):
    text = base64.b64encode(data).decode()
    lines = (text[at : at + 64] for at in range(0, len(text), 64))
    return "\n".join((example.BEGIN, "Version: 1", *lines, example.END, "")).encode()


class Copy:
    """A certificate as plain arrays, to change and to sign again. `secret_of` takes an office and a role."""

    def __init__(self, text):
        self.file = unpackb(example.bytes_in(text))
        self.certificate = unpackb(self.file[3])

    def text(self):
        return armoured(packb([*self.file[:3], packb(self.certificate), *self.file[4:]]))

    def get(self, path):
        return reduce(getitem, path, vars(self))

    def put(self, path, value):
        self.get(path[:-1])[path[-1]] = value

    def newest_secrets(self, keys, secrets, height=2**62):
        """The secret of each office's key at this height."""
        held = {(one["office"], one["role"]): one["key"] for one in keys["keys"] if one["from_block"] <= height}
        return lambda office, role: bytes.fromhex(secrets.get(held.get((office, role)), "00" * 32))

    def sign_as_issuer(self, secret_of):
        certificate, issuer = self.certificate, self.certificate[ISSUER]
        certificate[SIGNATURE] = self._signature(secret_of, issuer, "certificate", example.digest(certificate[HEADER]))
        statement = packb([[*certificate[:VOUCHERS], []], self.file[4]])
        self.file[5] = self._signature(secret_of, issuer, "extract", statement)
        self.sign_vouchers(secret_of, issuer)

    def sign_vouchers(self, secret_of, only=None):
        statement = packb([example.digest(self.certificate[HEADER]), self.certificate[PLACE]])
        for voucher in self.certificate[VOUCHERS]:
            if only in (None, voucher[0]):
                voucher[1] = self._signature(secret_of, voucher[0], "outcome", statement)

    def sign_entry(self, secret_of):
        """With the root and the batch that follow from it, in header and proof."""
        certificate, header, entry = self.certificate, self.certificate[HEADER], self.certificate[ENTRY]
        entry[2] = self._signature(secret_of, unpackb(entry[1])[1], "transaction", entry[1])
        before = header[3]
        header[4] = example.root_of(entry[1], certificate[PLACE], header[5], certificate[PATH])
        header[3] = example.digest([certificate[PROPOSER], certificate[PROPOSED_AT], header[4]])
        certificate[PROOF] = unpackb(packb(certificate[PROOF]).replace(before, header[3]))

    def sign_votes(self, secret_of, validators):
        model, proof = self.file[2], self.certificate[PROOF]

        def by(office, *statement):
            return self._signature(secret_of, office, model, packb(statement))

        if model == "hub":
            proof[4] = by(proof[3], "ordered", *proof[1:3])
        elif model in {"pbft", "tendermint"}:
            proof[5] = [by(office, "commit" if model == "pbft" else "precommit", *proof[1:4]) for office in proof[4]]
        elif model == "hotstuff":
            _, chain, nodes, quorum = proof
            for place, node in enumerate(nodes[1:]):
                node[4] = example.digest(nodes[place])
            committee = example.digest(["ipchain", "hotstuff", "committee", chain, validators])
            quorum[3] = example.digest(nodes[-1])
            quorum[5] = [by(office, "vote", committee, *quorum[2:4]) for office in quorum[4]]
        elif model == "authority":
            committee = example.digest(["ipchain", "authority", validators])
            for place, turn in enumerate(proof[1]):
                turn[4] = example.digest(proof[1][place - 1]) if place else turn[4]
                turn[8] = by(turn[7], "sign", committee, *turn[1:7])

    def _signature(self, secret_of, office, purpose, statement):
        key = SigningKey(secret_of(office, "consensus" if purpose == self.file[2] else "event"))
        return key.sign(packb(["ipchain", 1, purpose, self.file[1]]) + statement).signature


def paths_in(value, path):
    yield path
    for place, item in enumerate(value) if isinstance(value, list) else ():
        yield from paths_in(item, (*path, place))


def other_value(value, draw):
    """Mostly one of the same type, which gets past the decoder."""
    if draw.random() < 0.15:
        return deepcopy(draw.choice(ODD_VALUES))
    match value:
        case bool():
            return not value
        case int():
            return draw.choice((value + 1, value - 1, 0, 1, 2, 1000, 1001)) % 2**64
        case str():
            return draw.choice((*WORDS, value + "/2", value + "/x", value.partition("/")[0]))
        case bytes() if value:
            return draw.choice((flipped(value, draw), value[:-1], sha256(value).digest()))
        case list() if value:
            at = draw.randrange(len(value))
            return deepcopy(draw.choice((value[:at] + value[at + 1 :], [*value, value[at]], value[::-1], [])))
    return deepcopy(draw.choice((["bob"], ["EM"], [["pledge", "bob"]], [["EM", "registered"]], [25], b"x")))


def flipped(data, draw):
    at = draw.randrange(len(data))
    return data[:at] + bytes([data[at] ^ 1 << draw.randrange(8)]) + data[at + 1 :]


def change(copy, draw, *roots):
    root = draw.choice(roots)
    path = draw.choice([one for one in paths_in(copy.get(root), root) if one not in {("file",), ("file", 3)}])
    copy.put(path, other_value(copy.get(path), draw))


def change_entry(copy, draw):
    """A verifier need not find a payload malformed in a field that no rule reads, so the act stays an act."""
    while True:
        copy.body = unpackb(copy.certificate[ENTRY][1])
        if draw.random() < 0.3:
            change(copy, draw, ("body",))
            if not isinstance(copy.body, list) or copy.body[6:7] == unpackb(copy.certificate[ENTRY][1])[6:7]:
                break
        else:
            copy.act = unpackb(copy.body[6])
            change(copy, draw, ("act",))
            copy.body[6] = packb(copy.act)
            with contextlib.suppress(EncodingError):
                if copy.body[5] in example.LINK_VERBS or decode_action(*copy.body[5:7]):
                    break
    copy.certificate[ENTRY][1] = packb(copy.body)


def in_text(text, keys, draw):
    at, lines = draw.randrange(len(text)), text.splitlines(keepends=True)
    line = draw.choice((0, 1, -2, -1, draw.randrange(len(lines))))
    junk = draw.choice((b" ", b"\t", b"\r", b"\n> ", b"=", b"\xc2\xa0", b"\x0c", b"\0", b"\xff"))
    choices = (
        flipped(text, draw),
        text[:at],
        text[:at] + junk + text[at:],
        text.replace(lines[line], draw.choice((b"", lines[line] * 2, junk + lines[line], lines[line][:-1]))),
        text.decode().encode(draw.choice(ENCODINGS)),
    )
    return draw.choice(choices), keys


def in_bytes(text, keys, draw):
    data = example.bytes_in(text)
    at = draw.randrange(len(data))
    longer = data.replace(b"\xcd\x01\xd6", b"\xce\0\0\x01\xd6")  # the extract's tag, not in its shortest form
    choices = (*[flipped(data, draw)] * 5, data[:at] + data[at + 1 :], data[:at] + b"\xdd" + data[at:], data + b"\0")
    return armoured(draw.choice((*choices, longer))), keys


def in_a_value(text, keys, draw):
    copy = Copy(text)
    change(copy, draw, ("file",), ("certificate",), ("certificate",))
    return copy.text(), keys


def signed_by_issuer(text, keys, draw):
    copy = Copy(text)
    change(copy, draw, ("file", 4), ("certificate",))
    with contextlib.suppress(*MALFORMED):
        copy.sign_as_issuer(copy.newest_secrets(json.loads(keys), vectors()["secret_keys"]))
    return copy.text(), keys


def signed_by_all(text, keys, draw):
    copy, known, secrets = Copy(text), json.loads(keys), vectors()["secret_keys"]
    height = copy.certificate[HEADER][1]
    then, now = copy.newest_secrets(known, secrets, height), copy.newest_secrets(known, secrets)
    validators = sorted([one for one in known["members"] if one["from_block"] <= height][-1]["weights"])
    if draw.random() < (0.3 if copy.file[2] else 0.8):
        change_entry(copy, draw)
    else:
        change(copy, draw, *[("certificate", part) for part in (HEADER, PROOF, PROOF, PROOF, VOUCHERS)])
    for sign in (
        lambda: copy.sign_entry(then),
        lambda: copy.sign_votes(then, validators),
        lambda: copy.sign_vouchers(now),
        lambda: copy.sign_as_issuer(now),
    ):
        with contextlib.suppress(*MALFORMED):
            sign()
    return copy.text(), keys


def with_other_keys(text, keys, draw):
    known, height = json.loads(keys), Copy(text).certificate[HEADER][1]
    for _ in range(draw.randint(1, 3)):
        key, seats = draw.choice(known["keys"]), draw.choice(known["members"])
        block, office = max(0, height + draw.randint(-2, 2)), key["office"]
        fewer = {one: weight for one, weight in seats["weights"].items() if one != office} or seats["weights"]
        later = {"from_block": max(block, known["members"][-1]["from_block"] + 1), "weights": fewer}
        part, values = draw.choice(
            (
                (key, {"until_block": block, draw.choice(("revoked", "retired", "retired")): True}),
                (key, {"until_block": block}),
                (key, {"from_block": block, "revoked": draw.random() < 0.5}),
                (seats, {"weights": seats["weights"] | {draw.choice((office, "KR")): draw.randint(1, 5)}}),
                (seats, {"weights": fewer}),
                (seats, {"hub": office}),
                (known, {"members": [*known["members"], later]}),
                (known, {draw.choice(("other_members", "former_other_members")): [office]}),
                (known, {"refounded_after": [block]}),
                (known, {"model": draw.choice(("raft", *example.FINAL))}),
            )
        )
        part |= values
    return text, json.dumps(known).encode()


DAMAGES = (in_text, in_bytes, in_a_value, *[signed_by_issuer, signed_by_all] * 2, with_other_keys)


def copies(count, seed, prefix=""):
    """Each with the name of its damage and of its vector, which begins with `prefix`."""
    draw = random.Random(seed)
    cases = [one for one in vectors()["cases"] if one["verdict"] not in {"not-genuine", "unreadable"}]
    cases = [case for case in cases if case["name"].startswith(prefix)]
    models = sorted({vectors()["keys"][one["keys"]]["model"] for one in cases})
    for number in range(count):
        model, damage = draw.choice((*models, "raft")), DAMAGES[number % len(DAMAGES)]  # the acts are under Raft
        case = draw.choice([one for one in cases if vectors()["keys"][one["keys"]]["model"] == model])
        while (damaged := damage(*files_of(case), draw)) == files_of(case):
            pass
        yield damage.__name__, case, *damaged


def compare(count, seed=0, prefix=""):
    """The answers of ipchain by damage, and what is wrong."""
    answers, wrong = Counter(), []
    for damage, case, text, keys in copies(count, seed, prefix):
        found, (verdict, reason) = verify_certificate(text, keys), answer_of_example(text, keys)
        answers[damage, found.reason or found.verdict] += 1
        if found.verdict != verdict:
            wrong.append(f"{case['name']}, {damage}: {found.verdict} {found.reason}; the example: {verdict} {reason}")
        elif not found.reason and damage in {"in_text", "in_bytes", "in_a_value"} and is_changed(text, case):
            wrong.append(f"{case['name']}, {damage}: confirmed")
    return answers, wrong


def is_changed(text, case):
    """Anybody may leave a voucher out."""
    copy, original = Copy(text), Copy(case["certificate"].encode())
    original.certificate[VOUCHERS] = [
        one for one in original.certificate[VOUCHERS] if one in copy.certificate[VOUCHERS]
    ]
    return copy.text() != original.text()


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("copies", nargs="?", type=int, default=5_000)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--divided", action="store_true")
    asked = parser.parse_args()
    counted, differences = compare(asked.copies, asked.seed, DIVISION_CASES if asked.divided else "")
    for name in dict.fromkeys(one.__name__ for one in DAMAGES):
        print(name, {answer: count for (damage, answer), count in counted.most_common() if damage == name})
    print(*differences, f"{counted.total():,} copies, {len(differences)} wrong", sep="\n")
    sys.exit(bool(differences))
