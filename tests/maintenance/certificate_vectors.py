"""Writes examples/certificate-vectors.json. Each answer is stated here, and `verify` must give it.

    python -m tests.maintenance.certificate_vectors [RELEASE]

RELEASE is a checkout of release 0.2.0, which writes the vectors that bear its name.
The others come from runs whose network is renamed, so that they count as those of real offices.
Without RELEASE, the issued certificates stay as they are, and only the vectors derived from them are written again.
"""

import dataclasses
import json
import os
import subprocess
import sys
import tarfile
from contextlib import ExitStack, contextmanager
from itertools import takewhile
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

from msgpack import packb, unpackb
from msgspec.structs import replace

from ipchain.identity.purposes import KeyRole
from ipchain.interop.certificate_file import CertificateExtract, format_certificate
from ipchain.interop.consortium_keys import format_keys_file
from ipchain.node.keys.consortium import parse_consortium
from ipchain.report.verification import verify_certificate
from ipchain.scenario.driver import known_keys, office_keys
from ipchain.scenario.loader import load, parse
from ipchain.simulator.certificates import export_certificates
from tests.campaigns.damaged_certificates import ENTRY, VECTORS, Copy, files_of, files_of_byte_case, vectors
from tests.support.interop.derived_vectors import (
    derive_byte_cases,
    derive_extract_cases,
    derive_other_office_cases,
    derive_text_cases,
)
from tests.support.paths import ROOT

NETWORK = "test-vectors"
MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
GENUINE, DEMONSTRATION, CHANGED = ("genuine", ""), ("demonstration", ""), ("not-proven", "signer-changed")

HEAD = """\
ipchain: 1
title: Test vectors
calendar: 2026-03-02
offices: {offices}
duration: {seconds} s
consensus: {{model: {model}}}
parties: {{ann: {{name: Ann, home: EM}}, bob: {{name: Bob, home: JP}}}}
steps:
"""
FILING = "register: {{right: {0}, kind: trade-mark, at_office: {1}, owner: ann, words: {0}, nice_classes: [9, 25]{2}}}"
SALE = "assign: {right: mark, at_office: EM, from: ann, to: bob}"
CERTIFY = "certify: {right: mark, at_office: EM}"
ACTS = {
    "share": "assign: {right: share, at_office: EM, from: ann, to: bob, share: 1/3}",
    "division": "assign: {right: division, at_office: EM, from: ann, to: bob, part_of: [25]}",
    "licence": "license: {right: licence, at_office: EM, from: ann, to: bob, territory: [EM]}",
    "pledge": "pledge: {right: pledge, at_office: EM, from: ann, to: bob}",
    "seizure": "seize: {right: seizure, at_office: EM, by: bob}",
    "insolvency": "insolvency: {right: insolvency, at_office: EM, of: ann, administrator: bob}",
    "correction": "correct: {right: correction, at_office: EM}",
    "freeze": "freeze: {right: freeze, at_office: EM}",
    "unfreeze": "unfreeze: {right: unfreeze, at_office: EM}",
}


def filing(right, office="EM", more=""):
    return FILING.format(right, office, more)


def text_of(model, steps, more="", offices="[AU, EM, JP, US]", seconds=12):
    head = HEAD.format(model=model, offices=offices, seconds=seconds)
    return head + "".join(f"  - {{{step}}}\n" for step in steps) + more


def story(*arguments, **options):
    scenario, problems = parse(text_of(*arguments, **options), "vectors")
    assert scenario is not None, problems
    return scenario


@contextmanager
def renamed_network():
    original = office_keys.format_simulated_network
    with ExitStack() as stack:
        stack.enter_context(patch.object(known_keys, "SIMULATED", NETWORK))
        for module in list(sys.modules.values()):
            if vars(module).get("format_simulated_network") is original:
                stack.enter_context(patch.object(module, "format_simulated_network", lambda _: NETWORK))
        yield


def issued(scenario, right="", office=""):
    """The certificates by step or right, each with its keys."""
    with renamed_network():
        return {one.name: (one.file, one.keys) for one in export_certificates(scenario, right, office)}


def only(scenario, right="", office=""):
    (one,) = issued(scenario, right, office).values()
    return one


def vouched(file, *offices):
    kept = tuple(one for one in file.certificate.vouchers if one[0] in offices)
    assert len(kept) == len(offices), offices
    return replace(file, certificate=replace(file.certificate, vouchers=kept))


def of_models():
    crowd = [f"at: 3 s, {filing(name)}" for name in ("first", "second", "third", "fourth", "fifth")]
    steps = [f"at: 1 s, {filing('mark')}", *crowd[:3], f"at: 3 s, {SALE}", *crowd[3:]]
    for model in MODELS:
        yield model, *only(story(model, steps), "mark"), GENUINE
    yield "hotstuff, two-chain", *only(story("hotstuff, variant: two-chain", steps), "mark"), GENUINE
    weights = "{AU: {weight: 1}, EM: {weight: 2}, JP: {weight: 4}, US: {weight: 1}}"
    file, keys = only(story("tendermint, voting_power: weights", steps, offices=weights), "mark")
    yield "tendermint, weights", vouched(file, "JP"), keys, GENUINE
    yield "tendermint, weights, light vouchers", vouched(file, "AU", "US"), keys, ("not-proven", "outcome-not-proven")
    for model in ("raft", "pbft", "authority"):
        few = story(
            f"{model}, members: [AU, CN, JP, US]", steps, "governance: {members: all}\n", "[AU, CN, EM, JP, US]"
        )
        yield f"{model}, the issuer does not order", *only(few, "mark"), GENUINE


def of_acts():
    steps = [f"at: 1 s, {filing('filing')}", *map(filing, (*ACTS, "goods"))]
    steps += ["jump: 1 year", "freeze: {right: unfreeze, at_office: EM}", *ACTS.values()]
    steps += [f"{filing('confidential')}, confidential: {{to: [JP], text: A secret}}"]
    steps += [f"{filing('received')}, received_on: 2027-03-01"]
    rights = ("filing", *ACTS, "division/2", "confidential", "received")
    steps += [f"id: {right.replace('/', '-')}, certify: {{right: {right}, at_office: EM}}" for right in rights]
    steps += ["id: goods, certify: {right: goods, at_office: EM, goods: batch-7, to: bob}"]
    for name, (file, keys) in issued(story("raft", steps, seconds=30)).items():
        yield f"act: {name}", file, keys, GENUINE
    steps = [f"at: 1 s, {filing('mark')}", SALE]
    endorsed = "governance: {endorse: {assign: 2}}\n"
    yield "act: endorsed", *only(story("raft", steps, endorsed), "mark"), GENUINE
    steps.insert(1, "rotate-key: {at_office: EM}")
    yield "act: endorsed, under a later key", *only(story("raft", steps, endorsed), "mark"), GENUINE
    joins = load("office-joins")
    right = next(one for held in joins.holdings for one in held.named)
    admission = tuple(step for step in joins.steps if not hasattr(step.act, "right"))
    yield "act: import", *only(dataclasses.replace(joins, steps=admission, expect=()), right), GENUINE


def of_decisions():
    claim = "challenge: {right: mark, at_office: EM, by: bob, ground: title, part_of: [25]}"
    for name, upheld, right in (("awarded goods", "yes", "mark/2"), ("rejected claim", "no", "mark")):
        decision = f"decide: {{right: mark, at_office: EM, upheld: {upheld}}}"
        steps = [f"at: 1 s, {filing('mark')}", "jump: 1 year", claim, decision, CERTIFY.replace("mark", right)]
        yield f"act: {name}", *only(story("raft", steps)), GENUINE


def of_divisions():
    extension = "extend: {right: mark, at_office: EM, to: [JP, US], route: direct}"
    opening = [f"at: 1 s, {filing('mark')}", extension, "jump: 2 years"]
    steps = [
        "assign: {right: mark, at_office: JP, from: ann, to: bob, territory: [JP]}",
        "assign: {right: mark, at_office: JP, from: bob, to: ann, territory: [JP]}",
        "license: {right: mark, at_office: EM, from: ann, to: bob, territory: [EM, JP]}",
    ]
    yield "across divisions: licence", *only(story("raft", opening + steps), "mark/2", "US"), GENUINE
    steps[-1] = "assign: {right: mark, at_office: JP, from: ann, to: bob}"
    yield "across divisions: sale", *only(story("raft", opening + steps), "mark", "US"), GENUINE

    steps = [
        "assign: {right: mark, at_office: EM, from: ann, to: bob, part_of: [25]}",
        "assign: {right: mark/2, at_office: JP, from: ann, to: bob}",
    ]
    scenario = story("raft", opening + steps, "registers: separate\n")
    (run,) = export_certificates(scenario, "mark", "JP")
    yield "across divisions: a run's parent", run.file, run.keys, DEMONSTRATION
    yield "across divisions: a real parent", *only(scenario, "mark", "JP"), ("not-genuine", "extract-of-another-right")


def of_wipo():
    extension = "extend: {right: mark, at_office: EM, to: [JP], route: madrid}"
    for name, act in (
        ("sale", "assign: {right: mark, at_office: IB, from: ann, to: bob}"),
        ("licence", "license: {right: mark, at_office: IB, from: ann, to: bob, territory: [JP]}"),
    ):
        steps = [f"at: 1 s, {filing('mark')}", extension, "jump: 2 years", act]
        yield f"at WIPO: {name}", *only(story("raft", steps, offices="[EM, IB, JP]"), "mark"), GENUINE


def of_key_changes():
    steps = [f"at: 1 s, {filing('mark')}", SALE, CERTIFY]

    def after(*later, more="", **options):
        scenario = story("pbft, checkpoint_interval: 4", [*steps, *later], more, seconds=30, **options)
        with renamed_network():
            (early,), (late,) = export_certificates(scenario), export_certificates(scenario, "mark")
        # The certificate of the step, as if every validator had vouched for it then.
        file, block = early.file, early.file.certificate.header.digest
        copy = Copy(format_certificate(file))
        assert late.file.certificate.header.digest == block
        copy.certificate[-1] = [[office, b""] for office in sorted(early.keys.members[0].weights)]
        copy.sign_vouchers(lambda office, _: office_keys.derive_secret_key(scenario, office, KeyRole.EVENT).expose())
        vouchers = tuple(map(tuple, copy.certificate[-1]))
        return replace(file, certificate=replace(file.certificate, vouchers=vouchers)), late.file, early.keys

    def fault(event):
        return f"faults:\n  - {{id: key, at: 14 s, until: 18 s, key: {{office: JP, event: {event}}}}}\n"

    renewal = "at: 8 s, rotate-key: {at_office: JP}"
    early, late, keys = after(renewal)
    yield "a needed voucher under a key that was renewed as planned", vouched(early, "EM", "JP"), keys, GENUINE
    yield "a voucher under the renewed key", vouched(late, "EM", "JP"), keys, GENUINE
    for name, later, more in (
        ("stolen", (), fault("stolen")),
        ("replaced with the recovery key", (), fault("lost")),
        ("renewed, before the next was stolen", (renewal,), fault("stolen")),
    ):
        early, _, keys = after(*later, more=more)
        yield f"a needed voucher under a key that was {name}", vouched(early, "EM", "JP"), keys, CHANGED
        yield f"a spare voucher under a key that was {name}", vouched(early, "AU", "EM", "JP"), keys, GENUINE
    early, late, keys = after("at: 8 s, rotate-key: {at_office: EM}")
    yield "the issuer has renewed its key", early, keys, CHANGED
    yield "an old entry, certified under the issuer's new key", late, keys, GENUINE
    for office, answer in (("JP", GENUINE), ("EM", CHANGED)):
        motion = f"id: out, at: 8 s, propose: {{at_office: AU, decision: expel-office, office: {office}}}"
        ballots = ", ".join(f"{one}: yes" for one in ("AU", "CN", "EM", "JP", "US") if one != office)
        early, _, keys = after(
            motion, f"vote: {{proposal: out, ballots: {{{ballots}}}}}", offices="[AU, CN, EM, JP, US]"
        )
        yield f"{office} has been expelled since", early, keys, answer
    renewals = [f"rotate-key: {{at_office: {office}, role: consensus}}" for office in ("JP", "US")]
    later = [*steps[:1], "rotate-key: {at_office: EM}", *renewals, f"at: 22 s, {SALE}"]
    yield "entry and votes under later keys", *only(story("tendermint", later, seconds=30), "mark"), GENUINE


def of_refoundings():
    steps = [f"at: 1 s, {filing('before')}", "at: 25 s, refound: {at_office: EM, members: [EM, JP]}", filing("after")]
    steps += [f"id: {right}, certify: {{right: {right}, at_office: EM}}" for right in ("before", "after")]
    more = """\
governance: {emergency: {signers: [EM, JP], after: 10 s}}
faults:
  - {id: cut, at: 8 s, until: 37 s, partition: {groups: [[EM, JP], [US, AU]]}}
"""
    for model in MODELS:
        for name, (file, keys) in issued(story(model, steps, more, seconds=38)).items():
            assert keys.refounded_after
            yield f"{model}, {name} a refounding", file, keys, GENUINE


def of_runs():
    (_, taken) = sorted(
        export_certificates(load("two-exclusive-licences"), "firn"),
        key=lambda one: one.file.certificate.entry.content.kind,
    )
    yield f"a run: '{taken.file.certificate.entry.content.kind}' of a link", taken.file, taken.keys, DEMONSTRATION


def of_release(release):
    environment = os.environ | {"PYTHONPATH": str(release)}
    for model in MODELS:
        with TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "sold.ipchain.yaml").write_text(text_of(model, [f"at: 1 s, {filing('mark')}", SALE]))
            command = [sys.executable, "-m", "ipchain", "certify", "sold.ipchain.yaml", "--right", "mark"]
            subprocess.run(command, cwd=folder, env=environment, check=True, capture_output=True)
            text, keys = ((folder / one).read_bytes() for one in ("sold-mark.certificate.txt", "sold.keys.json"))
        yield f"release 0.2.0: {model}", text, keys, DEMONSTRATION
    with tarfile.open(ROOT / "tests/released/02b1c81b/samples.tar.xz") as samples:
        text, file = (
            samples.extractfile(one).read() for one in ("certificates/JP-mark.certificate.txt", "pbft/consortium.yaml")
        )
    consortium = parse_consortium(file, "the sample")
    keys = format_keys_file(known_keys.export_initial_keys(consortium.key_history, consortium.scenario))
    yield "release 0.2.0: running offices", text, keys, GENUINE


def with_corrected_words(text, keys, secrets):
    """A scenario corrects only by a remark, so the entry is rewritten."""
    copy = Copy(text)
    body, secret_of = unpackb(copy.certificate[ENTRY][1]), copy.newest_secrets(json.loads(keys), secrets)
    copy.certificate[ENTRY][1] = packb([*body[:6], packb([79, "correction", "", "words", "Aurora", ""])])
    copy.put(("file", 4, 5), "Aurora")
    copy.sign_entry(secret_of)
    copy.sign_as_issuer(secret_of)
    return copy.text(), keys, GENUINE


def refusals(cases, secrets):
    """One change each, which the issuer signs unless the change is to a signature of its own."""

    def changed(name, path, value, *, signed=True):
        text, keys, _ = cases[name]
        copy = Copy(text)
        copy.put(path, value(copy.get(path)) if callable(value) else value)
        if signed:
            copy.sign_as_issuer(copy.newest_secrets(json.loads(keys), secrets))
        return copy.text(), keys

    text, keys, _ = cases["pbft"]
    for reason, damaged in {
        "no-certificate": b"Dear Ann,\n",
        "several-certificates": text * 2,
        "other-version": text.replace(b"Version: 1", b"Version: 2"),
    }.items():
        yield reason, damaged, keys, ("unreadable", reason)
    blank = bytes(64)
    for name, damaged in {
        "cut-short": (text[:-40], keys),
        "damaged: true is no 1": changed("pbft", ("certificate", 6), value=True),
        "other-network": changed("pbft", ("file", 1), "pacific"),
        "issuer-not-a-member": changed("pbft", ("certificate", 1), "KR"),
        "issuer-signature-wrong": changed("pbft", ("certificate", 9), blank, signed=False),
        "entry-signature-wrong": changed("pbft", ("certificate", 5, 2), blank),
        "entry-not-in-block": changed("pbft", ("certificate", 7), lambda path: [*path, bytes(32)]),
        "batch-not-in-header": changed("pbft", ("certificate", 4), lambda time: time + 1),
        "no-quorum-for-this-block: two votes": changed(
            "pbft", ("certificate", 8), lambda proof: [*proof[:4], proof[4][:2], proof[5][:2]]
        ),
        "no-quorum-for-this-block: one vote three times": changed(
            "pbft", ("certificate", 8), lambda proof: [*proof[:4], proof[4][:1] * 3, proof[5][:1] * 3]
        ),
        "no-quorum-for-this-block: two builders": changed("authority", ("certificate", 8, 1), lambda turns: turns[:2]),
        "voucher-wrong": changed("pbft", ("certificate", 10, 0, 1), blank, signed=False),
        "extract-signature-wrong": changed("pbft", ("file", 4, 5), "Aurora", signed=False),
        "extract-of-another-right": changed("pbft", ("file", 4, 3), "first"),
        "extract-of-another-right: no division": changed("act: filing", ("file", 4, 3), "filing/2"),
        **{
            f"extract-of-another-right: {name}": changed("act: division-2", ("file", 4, 3), name)
            for name in ("division/1", "division/02", "division/2/1")
        },
        "extract-contradicts-entry: owner": changed("pbft", ("file", 4, 6), [["ann", 1, 1]]),
        "extract-contradicts-entry: older": changed("pbft", ("file", 4, 1), 0),
    }.items():
        yield name, *damaged, ("not-genuine", name.partition(":")[0])
    for act, field, value in (
        ("rejected claim", "right", "mark/2"),
        ("awarded goods", "right", "mark/2/2"),
        ("division-2", "owners", [["ann", 1, 1]]),
    ):
        index = 1 + CertificateExtract.__struct_fields__.index(field)
        yield f"judged on a division: {act}", *changed(f"act: {act}", ("file", 4, index), value), ("genuine", "")
    for act, field, value in (
        ("filing", "kind", "patent"),
        ("filing", "words", "Aurora"),
        ("filing", "licensees", ["bob"]),
        ("received", "owners", [["bob", 1, 1]]),
        ("confidential", "statuses", [["EM", "registered"], ["JP", "registered"]]),
        ("import", "owners", [["bob", 1, 1]]),
        ("share", "owners", [["ann", 3, 4], ["bob", 1, 4]]),
        ("division-2", "owners", [["cy", 1, 1]]),
        ("licence", "licensees", []),
        ("pledge", "interests", []),
        ("seizure", "interests", [["pledge", "bob"]]),
        ("insolvency", "interests", []),
        ("correction", "words", "correction"),
        ("freeze", "frozen_at", []),
        ("unfreeze", "frozen_at", ["EM"]),
    ):
        reason, place = "extract-contradicts-entry", 1 + CertificateExtract.__struct_fields__.index(field)
        yield f"{reason}: {act}, {field}", *changed(f"act: {act}", ("file", 4, place), value), ("not-genuine", reason)
    alone = changed("pbft", ("certificate", 10), lambda vouchers: vouchers[1:2])
    yield "outcome-not-proven", *alone, ("not-proven", "outcome-not-proven")


def secret_keys(public_keys):
    scenario = story("raft", [filing("mark")])
    offices = {one["office"] for one in public_keys}
    places = [(office, role, number) for office in sorted(offices) for role in KeyRole for number in range(3)]
    known = {
        office_keys.derive_public_key(scenario, *one).hex(): office_keys.derive_secret_key(scenario, *one)
        for one in places
    }
    return {one["key"]: known[one["key"]].expose().hex() for one in public_keys if one["key"] in known}


def issue_cases(release):
    cases = {}
    for make in (of_models, of_acts, of_decisions, of_key_changes, of_refoundings, of_runs, of_divisions, of_wipo):
        cases |= {
            name: (format_certificate(file), format_keys_file(keys), answer) for name, file, keys, answer in make()
        }
    cases |= {name: rest for name, *rest in of_release(release)}
    return cases


def load_issued_cases():
    """Return the stored cases that runs and releases issued. The derived ones follow them in the file."""
    issued_cases = takewhile(lambda case: case["name"] != "no-certificate", vectors()["cases"])
    return {case["name"]: (*files_of(case), (case["verdict"], case["reason"])) for case in issued_cases}


def main(release):
    cases = issue_cases(release) if release else load_issued_cases()
    secrets = secret_keys([one for _, keys, _ in cases.values() for one in json.loads(keys)["keys"]])
    cases["act: correction"] = with_corrected_words(*cases["act: correction"][:2], secrets)
    derived = [*refusals(cases, secrets), *derive_extract_cases(cases, secrets), *derive_text_cases(cases)]
    derived += derive_other_office_cases(cases, secrets)
    cases |= {name: rest for name, *rest in derived}
    byte_cases = list(derive_byte_cases(cases))
    for case in byte_cases:
        found = verify_certificate(*files_of_byte_case(case))
        assert (found.verdict, found.reason) == (case["verdict"], case["reason"]), (case["name"], found)

    files, rows = {}, []
    for name, (text, keys, (verdict, reason)) in cases.items():
        found = verify_certificate(text, keys)
        assert (found.verdict, found.reason) == (verdict, reason), (name, found)
        place = files.setdefault(json.dumps(json.loads(keys)), len(files))
        rows.append({"name": name, "verdict": verdict, "reason": reason, "keys": place, "certificate": text.decode()})
    parts = {"cases": map(json.dumps, rows), "keys": files, "byte_cases": map(json.dumps, byte_cases)}
    lists = "".join(f'"{name}": [\n' + ",\n".join(lines) + "\n],\n" for name, lines in parts.items())
    VECTORS.write_text(f'{{\n{lists}"secret_keys": {json.dumps(secrets, indent=0)}\n}}\n', encoding="utf-8")
    print(f"{len(rows)} cases, {len(byte_cases)} byte cases")


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute() if sys.argv[1:] else None)
