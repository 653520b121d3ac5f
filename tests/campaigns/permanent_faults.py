"""Searches for false alarms of `liveness`: long runs in which as many validators as tolerated fail for good.

    python -m tests.campaigns.permanent_faults --seeds 1-300

A seed draws the protocol, its size and timeouts, the permanent faults, and passing faults before and between them. The
load goes on to the end, which comes after the whole bound. Anything but HOLDS is a false alarm, and gives exit code 1.
"""

import argparse
import random
import sys
from collections import Counter

import ipchain
from ipchain.consensus.tolerance import build_unweighted_tolerance
from ipchain.office.adversary.catalogue import BYZANTINE_BEHAVIOURS, is_possible_under

PROTOCOLS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
OFFICES = ("QM", "QN", "QO", "QP", "QQ", "QR", "QS")
LIVENESS = "registers-agree-after-faults"
TIMEOUT_KEYS = {
    "pbft": "view_change_timeout",
    "hotstuff": "pacemaker_timeout",
    "tendermint": "propose_timeout",
    "authority": "turn_timeout",
}
MAX_TIMEOUT_S = 14
"""Up to this the bound is 60 s, and 60 s more for each missing validator."""


def draw_consensus(rng, protocol):
    consensus = {"protocol": protocol, "first_leader": OFFICES[0]}
    if rng.random() < 0.3:
        timeout_s = rng.randint(2, MAX_TIMEOUT_S)
        if protocol == "raft":
            consensus["election_timeout"] = [f"{timeout_s * 500} ms", f"{timeout_s} s"]
        elif protocol in TIMEOUT_KEYS:
            consensus[TIMEOUT_KEYS[protocol]] = f"{timeout_s} s"
    if rng.random() < 0.3:
        consensus["block_size"] = rng.choice((1, 3))
    return consensus


def draw_permanent_fault(rng, protocol, office, *, may_be_byzantine):
    if may_be_byzantine and rng.random() < 0.4:
        behaviours = [name for name in BYZANTINE_BEHAVIOURS if is_possible_under(name, protocol)]
        return {"byzantine": {"office": office, "behaviour": rng.choice(behaviours)}}
    return rng.choice(
        (
            {"crash": office},
            {"crash": office},
            {"pause": office},
            {"partition": {"isolate": office}},
            {"loss": {"office": office, "share": "100 %"}},
            {"disk": {"office": office, "what": "full"}},
        )
    )


def draw_passing_fault(rng, offices):
    shuffled = rng.sample(offices, len(offices))
    half = len(offices) // 2
    return rng.choice(
        (
            {"crash": shuffled[0]},
            {"crash": shuffled[:half]},
            {"partition": [shuffled[:half], shuffled[half:]]},
            {"loss": "30 %"},
            {"latency": {"delay": "800 ms"}},
        )
    )


def draw_scenario(seed):
    rng = random.Random(seed)
    protocol = PROTOCOLS[seed % len(PROTOCOLS)]
    offices = OFFICES[: rng.choice((4, 4, 5, 7))]
    tolerance = build_unweighted_tolerance(protocol, len(offices))
    if protocol == "hub":  # it tolerates the loss of any minority but the hub
        faulty_offices = rng.sample(offices[1:], (len(offices) - 1) // 2)
    elif rng.random() < 0.5:  # the first leaders in turn
        faulty_offices = offices[: tolerance.max_faulty]
    else:
        faulty_offices = rng.sample(offices, tolerance.max_faulty)

    faults = []
    for office in faulty_offices:
        fault = draw_permanent_fault(rng, protocol, office, may_be_byzantine=tolerance.max_byzantine > 0)
        faults.append({"at": f"{rng.randint(0, 40)} s", **fault})
    for _ in range(rng.randint(0, 2)):
        period = {"at": f"{rng.randint(1, 40)} s", "for": f"{rng.randint(1, 40)} s"}
        faults.append({**period, **draw_passing_fault(rng, offices)})

    return {
        "title": f"Permanent faults, seed {seed}",
        "seed": seed,
        "offices": len(offices),
        "consensus": draw_consensus(rng, protocol),
        "duration": f"{100 + 60 * (1 + len(faulty_offices))} s",
        "load": {"rate": rng.choice(("2 / min", "4 / min")), "arrivals": "evenly-spaced"},
        "faults": faults,
    }


def judge_liveness(keys):
    result = ipchain.run(ipchain.load(keys), keep_messages=False)
    return next(verdict for verdict in result.verdicts if verdict.id == LIVENESS)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", default="1-300", help="a range, such as 1-300")
    first, last = map(int, parser.parse_args().seeds.split("-"))

    counts = Counter()
    for seed in range(first, last + 1):
        keys = draw_scenario(seed)
        verdict = judge_liveness(keys)
        counts[verdict.finding.name] += 1
        if verdict.finding.name != "HOLDS":
            print(f"seed {seed}: {verdict.finding.name}: {verdict.observed}\n  {keys}", flush=True)
    print(dict(counts))
    return int(counts.total() > counts["HOLDS"])


if __name__ == "__main__":
    sys.exit(main())
