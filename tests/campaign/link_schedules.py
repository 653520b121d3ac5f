"""Drawn schedules for two linked ledgers: crashes and partitions on both, faulty relayers, and changes of members.

    python tests/campaign/link_schedules.py --seeds 1-10000
    python tests/campaign/link_schedules.py --planted
    python tests/campaign/link_schedules.py --show 17

Each seed draws a whole scenario file, which `--show` prints for `ipchain run`. Its faults end by 40 s, and then the run
goes on for longer than `nothing-lost-between` allows, and every packet must have its answer. `--planted` plants each of
`link_mistakes.MISTAKES` and plays seeds until a guarantee over the ledgers breaks.
"""

import argparse
import sys
import time
from collections import Counter

from link_mistakes import MISTAKES, planted

from ipchain.checkers.links import OVER_LEDGERS
from ipchain.checkers.verdict import Finding
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.plan import seeds_of
from ipchain.experiment.runner import run
from ipchain.metrics.packets import Journeys
from ipchain.random_streams import RandomStream
from ipchain.scenario.loader import parse
from ipchain.trace import MembersBelieved, OnLedger, PacketSettled, PacketTaken, ProofRefused

FAULTS_END_S = 40
MOST_SEEDS_FOR_A_MISTAKE = 300

HEAD = """\
ipchain: 1
title: Drawn schedule {seed}
seed: {seed}
duration: 115 s
offices: [{offices}]
network: {{delay: 10 ms}}
parties:
  ann: {{name: Ann (invented), home: EM}}
  ben: {{name: Ben (invented), home: JP}}
ledgers:
  west: {{offices: [{west}], consensus: {west_model}}}
  east: {{offices: [{east}], consensus: {east_model}}}
links:
  - {{id: bridge, between: [west, east], relayers: {relayers}, expires: {expires} s}}
"""


def drawn(seed):
    """The text of one scenario."""
    chance = RandomStream(seed, "link-schedule")
    models = {name: chance.choose(tuple(MODELS)) for name in ("west", "east")}
    seats = {"west": ["EM", "MT", "EE", "LT"], "east": ["JP", "KR", "SG", "AU"]}
    if chance.happens(1, 5):
        seats["east"][3] = "LT"  # one office on both ledgers
    changing = chance.choose(("west", "east")) if chance.happens(1, 3) else ""
    if changing and models[changing] != "hub":
        seats[changing].append("GB")
    relayers = chance.between(1, 3)
    head = HEAD.format(
        seed=seed,
        offices=", ".join(dict.fromkeys((*seats["west"], *seats["east"]))),
        west=", ".join(seats["west"]),
        east=", ".join(seats["east"]),
        west_model=models["west"],
        east_model=models["east"],
        relayers=relayers,
        expires=chance.choose((5, 10, 20, 120)),
    )
    steps = [*_story(chance, "one", "EM", "JP"), *_story(chance, "two", "KR", "MT")]
    if changing and "GB" in seats[changing]:
        steps += _expulsion(chance, changing, seats[changing])
    faults = [_ledger_fault(chance, name, seats[name]) for name in seats for _ in range(chance.between(1, 2))]
    faults += [_relay_fault(chance, relayers) for _ in range(chance.between(1, 3))]
    lines = ("steps:", *(f"  - {{{one}}}" for one in steps), "faults:", *(f"  - {{{one}}}" for one in faults))
    return head + "\n".join(lines) + "\n"


def _story(chance, right, home, abroad):
    """A mark is extended and licensed abroad; sometimes it is frozen there, or somebody tries to sell it there."""
    here = f"right: {right}, at_office: {home}"
    steps = [
        f"at: {chance.between(2000, 12_000)} ms, register: {{{here}, kind: trade-mark, owner: ann, nice_classes: [9]}}",
        f"extend: {{{here}, to: [{abroad}]}}",
        f"id: licence-{right}, license: {{{here}, from: ann, to: ben, territory: [{abroad}]}}",
    ]
    if chance.happens(1, 4):
        steps.append(f"freeze: {{right: {right}, at_office: {abroad}}}")
    steps.append(f"recognise: {{entry_of: licence-{right}, at_office: {abroad}}}")
    if chance.happens(1, 2):
        steps.append(f"assign: {{right: {right}, at_office: {abroad}, from: ann, to: ben}}")
    return steps


def _expulsion(chance, ledger, offices):
    motion = f"{{at_office: {offices[1]}, decision: expel-office, office: GB}}"
    ballots = ", ".join(f"{office}: yes" for office in offices[:4])
    return [
        f"id: expel, at: {chance.between(4, 25)} s, ledger: {ledger}, propose: {motion}",
        f"vote: {{proposal: expel, ballots: {{{ballots}}}}}",
    ]


def _when(chance):
    begins_ms = chance.between(1000, 25_000)
    return f"at: {begins_ms} ms, for: {chance.between(500, FAULTS_END_S * 1000 - begins_ms)} ms"


def _ledger_fault(chance, ledger, offices):
    order = chance.sample(offices, len(offices))
    what = chance.choose(
        (
            "crash: all",
            "crash: leader",
            f"crash: {order[0]}",
            f"crash: [{order[0]}, {order[1]}]",
            "partition: {isolate: leader}",
            f"partition: [[{', '.join(order[:2])}], [{', '.join(order[2:])}]]",
        )
    )
    return f"{_when(chance)}, ledger: {ledger}, {what}"


def _relay_fault(chance, relayers):
    what = chance.choose(("silent", "slow", "repeating", "forging"))
    delay = f", delay: {chance.between(1, 25)} s" if what == "slow" else ""
    return f"{_when(chance)}, relay: {{link: bridge, what: {what}, relayers: {chance.between(1, relayers)}{delay}}}"


def played(seed):
    scenario, problems = parse(drawn(seed), "link-schedule")
    assert scenario is not None, [one.text() for one in problems]
    return run(scenario, keep_messages=False, measured=False)


def violations(result):
    """What does not hold: of any ledger, or between them."""
    return [one for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD]


def holds(result):
    """The run holds, and no packet is left without its answer."""
    return result.ok and all(one.settled_at is not None for one in Journeys(result.trace.compact))


def reached(result):
    """What happened at the borders, so that a campaign can show what it has exercised."""
    seen = [event.seen for _, event in result.trace if type(event) is OnLedger]
    return Counter(
        f"taken: {one.reason or 'with effect'}"
        if type(one) is PacketTaken
        else f"proof refused: {one.reason}"
        if type(one) is ProofRefused
        else "settled"
        if type(one) is PacketSettled
        else "members changed"
        for one in seen
        if isinstance(one, PacketTaken | ProofRefused | PacketSettled | MembersBelieved)
    )


def first_catch(mistake, seeds):
    """The first seed at which a guarantee over the ledgers breaks under this mistake, with those that break."""
    with planted(mistake):
        for seed in seeds:
            if broken := [one.id for one in violations(played(seed)) if one.id in OVER_LEDGERS]:
                return seed, broken
    return None


def _planted():
    missed = 0
    for name, (_, guarantee) in MISTAKES.items():
        catch = first_catch(name, range(1, MOST_SEEDS_FOR_A_MISTAKE + 1))
        missed += catch is None or guarantee not in catch[1]
        print(f"{name:32}{'NOT FOUND' if catch is None else f'seed {catch[0]}: ' + ', '.join(catch[1])}", flush=True)
    print(f"{len(MISTAKES) - missed} of {len(MISTAKES)} planted mistakes found by their guarantee")
    return missed


def _schedules(seeds):
    bad, counts = 0, Counter()
    for seed in seeds:
        result = played(seed)
        counts += reached(result)
        if not holds(result):
            bad += 1
            found = [f"{one.id}: {one.observed}" for one in violations(result)]
            print(f"seed {seed}: {found or 'not tested, or a packet has no answer'}", flush=True)
    for what, count in sorted(counts.items()):
        print(f"{count:>8,}  {what}")
    print(f"{len(seeds):,} schedules, {bad} that do not hold; {time.process_time() / len(seeds):.3f} processor s each")
    return bad


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--seeds", default="1-100")
    read.add_argument("--planted", action="store_true")
    read.add_argument("--show", type=int, metavar="SEED")
    asked = read.parse_args()
    if asked.show is not None:
        print(drawn(asked.show), end="")
        return False
    return bool(_planted() if asked.planted else _schedules(seeds_of(asked.seeds)))


if __name__ == "__main__":
    sys.exit(main())
