"""Searches for false alarms of links and restarts beside faults that never end. Any gives exit code 1.

    python -m tests.campaigns.lasting_faults --seeds 1-200 [--planted]

A seed draws two linked ledgers, or every third time one ledger whose offices restart. It adds harsh lasting faults,
which may leave no quorum, and passing ones. No check of progress may fail. With `--planted`, the link stops or the
restart hangs, and the campaign counts the verdicts: such a run may be untested, but a dead link must never hold.
"""

import argparse
import random
import sys
from collections import Counter

import pytest

import ipchain
from tests.campaigns.permanent_faults import LIVENESS, OFFICES, PROTOCOLS, draw_partial_fault, draw_permanent_fault
from tests.support.checkers.standstills import hang_restart, stop_link

DELIVERY = "nothing-lost-between"
PROGRESS_CHECKS = (LIVENESS, DELIVERY, "same-record")
LEDGERS = {"west": ("QM", "QN", "QO", "QP", "QQ"), "east": ("QR", "QS", "QT", "QU", "QV")}
DISK_FAULTS = ("failing", "full", "lying", "lose-last-writes", "rolled-back", "corrupt", "unwitnessed", "unreadable")


def draw_lasting_fault(rng, protocol, offices):
    office = rng.choice(offices)
    share = rng.random()
    if share < 0.35:
        return draw_permanent_fault(rng, protocol, office, may_be_byzantine=protocol in {"pbft", "tendermint"})
    if share < 0.45:
        return {"key": {"office": office, "event": rng.choice(("lost", "revoked"))}}
    if share < 0.55:
        return rng.choice(({"loss": "30 %"}, {"loss": "80 %"}, {"reorder": "10 %"}, {"broker": "slow"}))
    return draw_partial_fault(rng, offices)


def draw_restart(rng, offices):
    office = rng.choice(offices)
    crash_point = rng.choice(("before-persist", "after-persist", "half-sent", "after-apply"))
    return rng.choice(
        (
            {"crash": {"office": office, "when": crash_point}},
            {"crash": {"office": office, "when": crash_point}},
            {"disk": {"office": office, "what": rng.choice(DISK_FAULTS)}},
        )
    )


def draw_start(rng):
    return {"at": f"{rng.randint(0, 60)} s"}


def draw_period(rng):
    return {"at": f"{rng.randint(3, 60)} s", "for": f"{rng.randint(5, 70)} s"}


def draw_linked_scenario(rng):
    ledgers = {
        name: {"offices": offices[: rng.choice((4, 4, 5))], "consensus": rng.choice(PROTOCOLS)}
        for name, offices in LEDGERS.items()
    }
    link = {"id": "bridge", "between": list(ledgers), "relayers": rng.randint(1, 3)}
    if rng.random() < 0.4:
        link["heard_within"] = rng.choice(("40 s", "1 min", "2 min", "4 min"))

    faults = []
    for name in rng.choices(list(ledgers), k=rng.randint(1, 3)):
        fault = draw_lasting_fault(rng, ledgers[name]["consensus"], ledgers[name]["offices"])
        timing = draw_period(rng) if faults and rng.random() < 0.4 else draw_start(rng)
        faults.append({**timing, "ledger": name, **fault})
    if rng.random() < 0.3:
        name = rng.choice(list(ledgers))
        faults.append({**draw_period(rng), "ledger": name, **draw_restart(rng, ledgers[name]["offices"])})
    if rng.random() < 0.4:
        relay = {"link": "bridge", "what": rng.choice(("silent", "slow", "slow", "repeating", "forging"))}
        timing = rng.choice((draw_start, draw_period))(rng)
        faults.append({**timing, "relay": relay | {"relayers": rng.randint(1, link["relayers"])}})

    home, abroad = (rng.choice(ledger["offices"]) for ledger in ledgers.values())
    right = {"right": "nova", "at_office": home}
    return {
        "offices": {code: {"name": code, "near": rng.choice(("EM", "JP", "US"))} for code in list_offices(ledgers)},
        "parties": ["Ann", "Bob"],
        "ledgers": ledgers,
        "links": [link],
        "duration": "6 min",
        "steps": [
            {"at": "2 s", "register": {**right, "kind": "trade-mark", "owner": "Ann"}},
            {"at": "8 s", "extend": {**right, "to": [abroad]}},
            {"at": f"{rng.randint(25, 90)} s", "assign": {**right, "from": "Ann", "to": "Bob"}},
        ],
        "faults": faults,
    }


def list_offices(ledgers):
    return [code for ledger in ledgers.values() for code in ledger["offices"]]


def draw_restart_scenario(rng):
    offices = OFFICES[: rng.choice((4, 5, 7))]
    protocol = rng.choice(PROTOCOLS)
    faults = [{**draw_period(rng), **draw_restart(rng, offices)} for _ in range(rng.randint(1, 2))]
    faults += [{**draw_start(rng), **draw_lasting_fault(rng, protocol, offices)} for _ in range(rng.randint(1, 2))]
    return {
        "offices": len(offices),
        "consensus": protocol,
        "duration": "6 min",
        "load": {"rate": "3 / min"},
        "faults": faults,
    }


def draw_scenario(seed):
    draw = draw_linked_scenario if seed % 3 else draw_restart_scenario
    return {"title": f"Lasting faults, seed {seed}", "seed": seed, **draw(random.Random(seed))}


def judge_progress(keys):
    """Return the verdicts of the checks of progress by id. An optional one promises nothing."""
    result = ipchain.run(ipchain.load(keys), keep_messages=False)
    return {
        verdict.id: verdict
        for verdict in result.verdicts
        if verdict.id in PROGRESS_CHECKS and verdict.severity == "must"
    }


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", default="1-200", help="a range, such as 1-200")
    parser.add_argument("--planted", action="store_true", help="stop the link, or let restarts hang")
    arguments = parser.parse_args()
    first, last = map(int, arguments.seeds.split("-"))

    counts = Counter()
    for seed in range(first, last + 1):
        keys = draw_scenario(seed)
        subject = DELIVERY if "links" in keys else LIVENESS
        with pytest.MonkeyPatch.context() as patch:
            if arguments.planted and subject == DELIVERY:
                stop_link(patch, since_s=0)
            elif arguments.planted:
                hang_restart(patch)
            verdicts = judge_progress(keys)

        finding = verdicts[subject].finding.name if subject in verdicts else "optional"
        counts[f"{subject}: {finding}"] += 1
        if arguments.planted:
            wrong = [verdicts[subject]] if (subject, finding) == (DELIVERY, "HOLDS") else []
        else:
            wrong = [verdict for verdict in verdicts.values() if verdict.finding.name == "DOES_NOT_HOLD"]
        if wrong:
            counts["wrong"] += 1
            print(f"seed {seed}: {wrong[0].id}: {wrong[0].observed}\n  {keys}", flush=True)
    print(dict(sorted(counts.items())))
    return int(counts["wrong"] > 0)


if __name__ == "__main__":
    sys.exit(main())
