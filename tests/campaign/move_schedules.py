"""Drawn schedules in which a title moves: halts at every moment of a move, faulty relayers, liars within the trust.

    python tests/campaign/move_schedules.py --proof members --seeds 1-10000
    python tests/campaign/move_schedules.py --planted
    python tests/campaign/move_schedules.py --proof hash-lock --show 17

Without `--proof`, the seed chooses the mechanism. Sales are tried on both ledgers all the while. A schedule holds if
no check breaks and every step and packet has its result. One that is not through in time is played again for longer.
Under `hash-lock`, two titles count as the known hole only if the checker names it and the packet's events show it.
"""

import argparse
import sys
import time
from collections import Counter
from dataclasses import replace

from link_mistakes import MISTAKES
from link_schedules import reached, violations
from move_mistakes import MOVE_MISTAKES, planted

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.plan import seeds_of
from ipchain.experiment.runner import run
from ipchain.metrics.packets import Journeys
from ipchain.names import SECOND
from ipchain.random_streams import RandomStream
from ipchain.scenario.loader import parse
from ipchain.trace import FaultBegan, FaultEnded, Requested, StepDecided

PROOFS = ("members", "notaries", "hash-lock")
MOMENTS = ("submitted", "sent", "taken", "final")
LONG_S = 200
MOST_SEEDS_FOR_A_MISTAKE = 3000
INVENTED = {"QM": "{name: Meridia, near: EM}", "QN": "{name: Nordia, near: JP}"}
HOLE = "one-title.lock"

HEAD = """\
ipchain: 1
title: Drawn move {seed}
seed: {seed}
duration: {duration} s
offices: {{{offices}}}
network: {{delay: 10 ms}}
parties: {{ann: {{name: Ann, home: EM}}, ben: {{name: Ben, home: JP}}}}
ledgers:
  west: {{offices: [{west}], consensus: {west_model}}}
  east: {{offices: [{east}], consensus: {east_model}}}
links:
  - {{id: bridge, between: [west, east], {link}}}
"""


def drawn(seed, proof=None):
    """The text of one scenario. A seed draws the same steps and faults under every mechanism."""
    chance, proof = RandomStream(seed, "move-schedule"), proof or PROOFS[seed % 3]
    models = {name: chance.choose(tuple(MODELS)) for name in ("west", "east")}
    seats = {"west": ["EM", "MT", "QM"], "east": ["JP", "KR", "QN"]}
    for name, fourth in (("west", "EE"), ("east", "SG")):
        if MODELS[models[name]].trust == "may lie":
            seats[name].insert(2, fourth)
    notaries = [office for offices in seats.values() for office in offices[-3:]]
    relayers, expires = chance.between(1, 2), chance.choose((5, 6, 8))
    link = f"proof: {proof}, relayers: {relayers}, expires: {expires} s"
    link += f", notaries: [{', '.join(notaries)}]" if proof == "notaries" else ""
    steps, faults = _moves(chance), []
    for _ in range(chance.between(1, 2)):
        ledger = chance.choose(tuple(seats))
        faults.append(f"{_when(chance)}, ledger: {ledger}, {_halt(chance, seats[ledger])}")
    if chance.happens(3, 4):
        faults.append(f"{_when(chance)}, {_relay(chance, relayers)}")
    ledger = chance.choose(tuple(seats))
    if models[ledger] != "hub":  # its one signer is all the trust there is
        match chance.below(16):
            case 0 | 1:
                seats[ledger].insert(2, "GB")
                steps += _expulsion(chance, seats[ledger])
                faults.append(_from_the_start(chance, f"lying, signers: [{seats[ledger][-1]}]"))
            case 2:
                seats[ledger].insert(2, "GB")
                steps += _expulsion(chance, seats[ledger])
                faults.append(_from_the_start(chance, "forging"))
            case 3:
                faults += [_theft(chance, seats[ledger][1]), _from_the_start(chance, "lying")]
            case 5 if models["west"] != "hub":  # two keys would be enough, but the stolen one is replaced in time
                steps[:1] = ["at: 1 s, rotate-key: {at_office: MT}", steps[0].replace("at: 2 s, ", "")]
                lie = "relay: {link: bridge, what: lying, signers: [QM]}"
                faults += [_theft(chance, "MT"), f"after: out, reaches: taken, for: 12 s, {lie}"]
            case 4:
                seats[ledger].insert(2, "GB")
                link += ", heard_within: 20 s"
                steps += [*_expulsion(chance, seats[ledger]), *_reopenings(seats)]
                faults.append(f"at: 3 s, for: {chance.between(10, 30)} s, relay: {{link: bridge, what: silent}}")
    head = HEAD.format(
        seed=seed,
        duration=LONG_S,
        offices=", ".join(f"{code}: {INVENTED.get(code, '{}')}" for offices in seats.values() for code in offices),
        west=", ".join(seats["west"]),
        east=", ".join(seats["east"]),
        west_model=models["west"],
        east_model=models["east"],
        link=link,
    )
    lines = ("steps:", *(f"  - {{{one}}}" for one in steps), "faults:", *(f"  - {{{one}}}" for one in faults))
    return head + "\n".join(lines) + "\n"


def _moves(chance):
    """The title goes east and may come back. Somebody tries to send it twice, to sell it, or to have it frozen."""
    steps = [
        "id: file, at: 2 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}"
    ]
    if chance.happens(1, 8):
        steps += ["extend: {right: mark, at_office: EM, to: [JP]}", "freeze: {right: mark, at_office: JP}"]
    steps.append("id: out, move: {right: mark, at_office: EM, to_office: JP}")
    if chance.happens(1, 4):
        steps.append(f"{_after(chance)}, move: {{right: mark, at_office: EM, to_office: KR}}")
    if chance.happens(1, 2):
        steps.append(f"id: back, {_after(chance, 2)}, move: {{right: mark, at_office: JP, to_office: EM}}")
    for office in ("EM", "JP"):
        when = chance.choose((_after(chance), f"at: {chance.between(4000, 20_000)} ms"))
        steps.append(f"{when}, assign: {{right: mark, at_office: {office}, from: ann, to: ben, share: 1/10}}")
    return steps


def _after(chance, first=0):
    return f"after: out, reaches: {chance.choose(MOMENTS[first:])}"


def _when(chance):
    """Mostly at a moment of the move; else by the clock, which also strikes between them."""
    begins = _after(chance) if chance.happens(3, 4) else f"at: {chance.between(2000, 10_000)} ms"
    return f"{begins}, for: {chance.between(500, 20_000)} ms"


def _halt(chance, offices):
    one, cut = f"crash: {chance.choose(offices)}", "partition: {isolate: random 2}"
    return chance.choose(("crash: all", "crash: all", "pause: all", "crash: leader", one, cut))


def _relay(chance, relayers):
    what = chance.choose(("silent", "slow", "repeating", "forging"))
    delay = f", delay: {chance.between(1, 12)} s" if what == "slow" else ""
    return f"relay: {{link: bridge, what: {what}, relayers: {chance.between(1, relayers)}{delay}}}"


def _from_the_start(chance, what):
    return f"at: 1 s, for: {chance.between(8, 20)} s, relay: {{link: bridge, what: {what}}}"


def _motion(name, when, offices, what):
    ballots = ", ".join(f"{office}: yes" for office in offices[:-1])
    return [
        f"id: {name}, {when}, propose: {{at_office: {offices[0]}, {what}}}",
        f"vote: {{proposal: {name}, ballots: {{{ballots}}}}}",
    ]


def _expulsion(chance, offices):
    what = f"decision: expel-office, office: {offices[-1]}"
    return _motion("expel", f"at: {chance.between(2, 12)} s", offices, what)


def _reopenings(seats):
    what = "decision: upgrade, reopens: bridge"
    return [step for name in seats for step in _motion(f"reopen-{name}", "at: 35 s", seats[name], what)]


def _theft(chance, office):
    return f"at: 500 ms, for: {chance.between(1, 15)} s, key: {{office: {office}, event: stolen}}"


def played(seed, proof=None):
    scenario, problems = parse(drawn(seed, proof), "move-schedule")
    assert scenario is not None, [one.text() for one in problems]
    may_sleep = bool(scenario.links[0].heard_within_us)
    short_us = 45 * SECOND if may_sleep else 18 * SECOND + max(fault.for_us for fault in scenario.faults)
    for duration_us in (short_us, 2 * short_us, scenario.duration_us):
        result = run(replace(scenario, duration_us=duration_us), keep_messages=False, measured=False)
        if unexplained(result) or may_sleep or _is_through(result):
            break
    return result


def _is_through(result):
    """Every fault that began has ended, and every step and packet has its result."""
    kinds = Counter(type(event) for _, event in result.trace.compact)
    return (
        kinds[FaultBegan] == kinds[FaultEnded]
        and {one.request for _, one in result.trace.compact if type(one) is Requested}
        <= {one.step for _, one in result.trace.compact if type(one) is StepDecided}
        and all(one.settled_at is not None for one in Journeys(result.trace.compact))
    )


def hole(result):
    """The packet with which a hash lock doubled the title, if the checker names that; else None."""
    is_named = any(one.observed.key == HOLE for one in violations(result) if one.id == "one-title")
    doubled = (one for one in Journeys(result.trace.compact) if one.has_effect and one.settled_as == "too-late")
    return next(doubled, None) if is_named and result.scenario.links[0].proof == "hash-lock" else None


def unexplained(result):
    """What does not hold, but for the hole of the hash lock."""
    return [one for one in violations(result) if one.id != "one-title" or not hole(result)]


def failures(result):
    """Why a schedule does not hold; empty if it does. A link that may sleep owes no answer."""
    found = [f"{one.id}: {one.observed}" for one in unexplained(result)]
    if not result.scenario.links[0].heard_within_us and not _is_through(result):
        found.append("a step or a packet has no result")
    if hole(result) and not _struck(result, hole(result)):
        found.append("two titles without a fault")
    return found


def _struck(result, journey):
    """Whom a fault struck between the sending of the packet and the lapse of its lock."""
    faults = {fault.id: fault for fault in result.scenario.faults}
    lapses_at = journey.sent.expires_at + result.scenario.links[0].expires_us
    ended = {event.fault: at for at, event in result.trace.compact if type(event) is FaultEnded}
    ledgers = {
        faults[event.fault].ledger
        for at, event in result.trace.compact
        if type(event) is FaultBegan and at < lapses_at and ended.get(event.fault, lapses_at) > journey.sent_at
    }
    return (
        "the sender" if journey.sender in ledgers else "the relayers" if "" in ledgers else ledgers and "the receiver"
    )


def exercised(result):
    """What the schedule reached, so that the campaign shows what it has tested."""
    counts, faults = reached(result), {fault.id: fault for fault in result.scenario.faults}
    for _, event in result.trace.compact:
        if type(event) is FaultBegan and (fault := faults[event.fault]).ledger and fault.after:
            counts[f"halt of {fault.ledger} when the move is {fault.reaches}"] += 1
        elif type(event) is FaultBegan and fault.kind == "relay":
            counts[f"relayers {fault.what.how}"] += 1
        elif type(event) is StepDecided and event.reason.startswith("title-"):
            counts[f"step refused: {event.reason}"] += 1
    if journey := hole(result):
        counts[f"TWO TITLES, the known hole of the hash lock, with a fault of {_struck(result, journey)}"] += 1
    return counts


def first_catch(mistake, seeds):
    """The first seed at which the mistake's guarantee breaks, the known hole apart; None if there is none."""
    _, guarantee, *proof = {**MISTAKES, **MOVE_MISTAKES}[mistake]
    with planted(mistake):
        for seed in seeds:
            if broken := [one for one in unexplained(played(seed, *proof or ["members"])) if one.id == guarantee]:
                return seed, broken[0]
    return None


def _planted():
    missed, names = 0, (*MISTAKES, *MOVE_MISTAKES)
    for name in names:
        catch = first_catch(name, range(1, MOST_SEEDS_FOR_A_MISTAKE + 1))
        missed += catch is None
        found = "NOT FOUND" if catch is None else f"seed {catch[0]}, {catch[1].id}: {catch[1].observed}"
        print(f"{name:34}{found}", flush=True)
    print(f"{len(names) - missed} of {len(names)} planted mistakes found by their guarantee")
    return missed


def _schedules(seeds, proof):
    bad, counts = 0, Counter()
    for seed in seeds:
        result = played(seed, proof)
        counts += exercised(result)
        if found := failures(result):
            bad += 1
            print(f"seed {seed}: {found}", flush=True)
    for what, count in sorted(counts.items()):
        print(f"{count:>8,}  {what}")
    print(f"{len(seeds):,} schedules, {bad} that do not hold; {time.process_time() / len(seeds):.3f} processor s each")
    return bad


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--seeds", default="1-100")
    read.add_argument("--proof", choices=PROOFS)
    read.add_argument("--planted", action="store_true")
    read.add_argument("--show", type=int, metavar="SEED")
    asked = read.parse_args()
    if asked.show is not None:
        print(drawn(asked.show, asked.proof), end="")
        return False
    return bool(_planted() if asked.planted else _schedules(seeds_of(asked.seeds), asked.proof))


if __name__ == "__main__":
    sys.exit(main())
