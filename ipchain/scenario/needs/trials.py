"""The scenario of each trial, and the comparison of many.

Faults strike the first leader and those who lead next, and last the whole trial. One filing is due as they begin, and
more follow. No real office lies: a trial of lies has stand-ins in the same cities. A filing that no entry can hold
is played as several entries.

Not here: which trials a need has (`table`).
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import chain
from math import ceil
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import MILLISECOND, MINUTE, SECOND, YEAR, Micros, OfficeId
from ipchain.scenario.data.offices import ALL_INVENTED_CODES
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.needs.model import MOST_VALIDATORS, Keys, Needs, Part, Trial
from ipchain.scenario.needs.rules import governance_keys
from ipchain.scenario.needs.timers import FACTOR, timers
from ipchain.scenario.reading.binding import TRIAL
from ipchain.scenario.reading.figures import format_duration, share_text
from ipchain.scenario.sections.costs import MOST_REQUEST_BYTES
from ipchain.scenario.sections.witness import WITNESS_AGREES
from ipchain.scenario.yaml.writing import yaml_text

SAFETY: Final = ("same-ledger", "one-owner", "nothing-lost", "signed-by-its-office")
IN_TIME: Final = "in-time"
PROMISED: Final = "promised"
STEADY: Final = "steady-leader"
NEEDS_BESIDE: Final = "needs.yaml"

START_US: Final = 3 * SECOND
"""When faults and filings begin. No figure counts what is before."""
_SHORTEST_US: Final = 10 * SECOND
_LONGER_US: Final = (30 * SECOND, 2 * MINUTE, 10 * MINUTE)
LONGEST_WAIT_US: Final = _LONGER_US[-1]

MOTIONS: Final = 200
"""So many are put to the vote under each constitution, one a second."""
VOTE_US: Final = 20 * SECOND
"""A vote is played in this time, with the delays shortened in proportion."""

PEAK: Final = 10
"""A calm day has so many times the mean load."""
_BUSY_FILINGS: Final = 40
_FEW_BUSY_FILINGS: Final = 8
"""Enough above 40 offices, where the smallest never leads and so pays the same for each."""
_SAMPLED: Final = 4
"""Above 40 offices, a trial of faults has the validators and about so many of the others."""
_APART_US: Final = 10 * SECOND
"""Rare filings are played so far apart. Closer ones would share blocks that they do not share in life."""
_INTERVALS_US: Final = 40 * SECOND
"""What is metered is a multiple of this, and so of the idle intervals."""
_PRICES: Final = {
    "send": "29 us", "receive": "91 us", "send_byte": "6 ns", "receive_byte": "17 ns", "sign": "27 us",
    "verify": "73 us", "execute": "22 us", "multicast": "yes",
}  # fmt: skip
"""From `ipchain calibrate` on one computer."""


def patiences(needs: Needs, trial: Trial) -> tuple[Micros, ...]:
    """How long a trial waits for its last filing: first briefly, and longer each time that this decides nothing."""
    allowed_us = 0 if trial.kind == "calm" else needs.count("wait_in_trouble") or LONGEST_WAIT_US
    first = min(max(ceil(allowed_us / SECOND) * SECOND, _SHORTEST_US), _LONGER_US[0])
    return (first, *(one for one in _LONGER_US if one > first))


def filing_us(needs: Needs, trial: Trial) -> Micros:
    """For how long filings come. They outlast the allowed wait if a liar can hide among them; else a lap will do."""
    longest_us = patiences(needs, trial)[0]
    lap_us = max(_SHORTEST_US, 2 * SECOND * len(needs.ordering(trial.part)))
    admissions_us = 6 * SECOND * len(needs.offices("joining")) if trial.kind == "join" else 0
    return (longest_us if trial.liars else min(lap_us, longest_us)) + admissions_us + 2 * SECOND


def comparison_text(needs: Needs, trials: Mapping[Trial, Sequence[int]]) -> ScenarioText:
    """An ordinary comparison with a cell for each trial. Each has the seed of the file, and its further seeds."""
    names = {trial: trial.name for trial in trials}
    more = {names[trial]: f"{seeds[0]}-{seeds[-1]}" for trial, seeds in trials.items() if seeds}
    keys = {
        **head_of(needs, needs.title or needs.name),
        "variants": {TRIAL: {name: keys_of(needs, trial) for trial, name in names.items()}},
        "compare": {
            "axes": {TRIAL: list(names.values())},
            "seeds": str(needs.seed),
            **({"more_seeds": more} if more else {}),
            "metrics": ["time_to_final.max", "traffic_per_year"],
            "needs": NEEDS_BESIDE,
        },
        "measure": {"warm_up": format_duration(START_US), "bootstrap": "1000"},
    }
    beside = ((NEEDS_BESIDE, needs.source),)
    return ScenarioText(needs.name, needs.path, yaml_text(keys, depth=4).encode(), beside, allow_large=True)


def head_of(needs: Needs, title: str) -> Keys:
    """What all scenarios of a needs file share."""
    return {
        "ipchain": "1",
        "title": title,
        "language": needs.language,
        "built_in": "off",
        "measure": {"warm_up": format_duration(START_US)},
    }


def offices_of(needs: Needs, offices: Iterable[OfficeId]) -> Keys:
    """The key `offices`."""
    return {office: dict(needs.details[office]) for office in offices}


def keys_of(needs: Needs, trial: Trial) -> Keys:
    """The keys that make the trial."""
    if trial.kind == "votes":
        return _voted(needs, trial.model)
    if trial.kind in {"rewrite", "witness"}:
        return _rewritten(needs, trial)
    keys = _metered(needs, trial) if trial.kind in {"idle", "busy"} else _timed(needs, trial)
    return {key: value for key, value in keys.items() if value}


def _voted(needs: Needs, constitution: str) -> Keys:
    """Motions on a ledger that takes no time worth counting."""
    voters, until_us = needs.voters, START_US + MOTIONS * SECOND
    delay_us = voters.delay_us * VOTE_US // voters.open_for_us
    return {
        "duration": format_duration(until_us + VOTE_US + 10 * SECOND),
        "offices": offices_of(needs, needs.members),
        "consensus": {"model": "hub", "block_interval": "50 ms"},
        "network": {"profile": "lan"},
        "governance": governance_keys(needs, constitution) | {"open_for": format_duration(VOTE_US)},
        "motions": {
            "rate": "1 / s",
            "model": "evenly-spaced",
            "from": format_duration(START_US),
            "until": format_duration(until_us),
        },
        "voters": {
            "turnout": share_text(voters.turnout),
            "support": share_text(voters.support),
            "delay": format_duration(delay_us),
        },
    }


def _rewritten(needs: Needs, trial: Trial) -> Keys:
    """Stand-ins take back a filing together. A witness has looked in between; it looks oftener here than in life."""
    keys = ledgers_of(needs, trial)
    office = _to_stand_ins(needs, keys)[needs.largest(trial.part)]
    keys |= first_filing(needs.kinds[needs.largest(trial.part)], office)
    keys["faults"] = [{"at": "2 s", "until": "12 s", "disk": {"office": "all", "what": "rolled-back"}}]
    if trial.kind == "rewrite":
        return keys | {"duration": "15 s", "expect": [{"id": "nothing-lost", "always": "nothing-lost"}]}
    return keys | {
        "duration": "21 s",
        "witness": {"every": "10 s"},
        "expect": [{"id": "noticed", "violates": WITNESS_AGREES}],
    }


def first_filing(kind: str, office: str) -> Keys:
    """One filing at the start, with its applicant."""
    act = {"right": "first", "kind": kind, "at_office": office, "owner": "applicant"}
    return {
        "parties": {"applicant": {"name": "Applicant (invented)", "home": office}},
        "steps": [{"id": "first", "at": format_duration(START_US + SECOND // 100), "register": act}],
    }


def _to_stand_ins(needs: Needs, keys: Keys) -> dict[OfficeId, OfficeId]:
    """Put invented offices in the same cities into the keys of one ledger. Returns their codes."""
    code = dict(zip(keys["offices"], sorted(ALL_INVENTED_CODES[: len(keys["offices"])]), strict=True))
    keys["offices"] = {
        stand_in: {**needs.details[office], "name": f"Stand-in {stand_in}"}
        | ({} if needs.details[office].keys() - {"name"} else {"near": office})
        for office, stand_in in code.items()
    }
    consensus = keys["consensus"]
    consensus["first_leader"] = code[consensus["first_leader"]]
    if "members" in consensus:
        consensus["members"] = [code[office] for office in consensus["members"]]
    return code


def ledgers_of(needs: Needs, trial: Trial) -> Keys:
    """The offices of a trial, and how they order their ledger or ledgers."""

    def ledger(part: Part) -> Keys:
        leader = trial.leader if trial.leader in needs.ordering(part) else needs.leader(trial.model, part)
        consensus = {
            "model": trial.model,
            **timers(trial.model, trial.remedies, len(needs.filings)),
            "first_leader": leader,
        }
        if not needs.validators or trial.model == "hub":
            return {"consensus": consensus}
        return {"consensus": consensus | {"members": sorted(needs.ordering(part))}, "governance": {"members": "all"}}

    taking_part = {part: _taking_part(needs, trial, part) for part in _parts(trial)}
    offices = offices_of(needs, sorted(chain(*taking_part.values())))
    if trial.part != "linked":
        return {"offices": offices, **ledger(trial.part)}
    ledgers = {part: {"offices": these, **ledger(part)} for part, these in taking_part.items()}
    return {"offices": offices, "ledgers": ledgers, "links": [{"id": "link", "between": list(ledgers)}]}


def _taking_part(needs: Needs, trial: Trial, part: Part) -> list[OfficeId]:
    offices = needs.seated(part, has_joiners=trial.has_joiners)
    if len(needs.filings) <= MOST_VALIDATORS or trial.kind in {"calm", "idle", "busy"}:
        return sorted(offices)
    needed = {*needs.ordering(part), needs.leader(trial.model, part), *needs.offices("joining")}
    needed |= {needs.largest("rest"), *needs.offices("cut_off")[:1]}
    others = [office for office in offices if office not in needed]
    return sorted({*needed.intersection(offices), *others[:: len(others) // _SAMPLED + 1]})


def _parts(trial: Trial) -> tuple[Part, ...]:
    return ("rest", "region") if trial.part == "linked" else (trial.part,)


def entries_in_filing(needs: Needs) -> int:
    """How many entries hold one filing."""
    return max(1, ceil(needs.entry_bytes / MOST_REQUEST_BYTES))


def filings_of(needs: Needs, kind: str, offices: Iterable[str], per_year: Fraction | int, until_us: Micros) -> Keys:
    """A load of filings of the file's size."""
    entries = entries_in_filing(needs)
    return {
        "register": {"kind": kind},
        "rate": f"{ceil(per_year * entries)} / year",
        **({"size": f"{ceil(needs.entry_bytes / entries)} B"} if needs.entry_bytes else {}),
        "share": "equal",
        "at_offices": list(offices),
        "from": format_duration(START_US),
        "until": format_duration(until_us),
    }


def network_of(needs: Needs) -> Keys:
    """The key `network`."""
    return {"uplink": f"{needs.bandwidth_bps} bit/s"}


def _busy_rates(needs: Needs, trial: Trial) -> Iterator[tuple[dict[OfficeId, int], int]]:
    """For each ledger with filings: those of its offices, and how many a year the busy trial plays in all."""
    for part in _parts(trial) if trial.kind == "busy" else ():
        offices = needs.seated(part, has_joiners=trial.has_joiners)
        if filings := {office: needs.filings[office] for office in offices if needs.filings[office]}:
            # Where a block is final only after others, these must not carry the next filing either.
            apart_us = max(
                _APART_US,
                MODELS[trial.model].delays_for(len(needs.ordering(part)) if needs.validators else len(offices))
                * SECOND,
            )
            yield filings, max(sum(filings.values()), YEAR // apart_us)


def metered_us(needs: Needs, trial: Trial) -> Micros:
    """How long an idle or a busy trial lasts after its start."""
    filings = _BUSY_FILINGS if len(needs.filings) <= MOST_VALIDATORS else _FEW_BUSY_FILINGS
    busy = (ceil(Fraction(filings * YEAR, rate * _INTERVALS_US)) for _, rate in _busy_rates(needs, trial))
    return _INTERVALS_US * max((FACTOR if "quiet" in trial.remedies else 1, *busy))


def _metered(needs: Needs, trial: Trial) -> Keys:
    """A run without load, or one with about 40 filings on each ledger, in the proportions of the file."""
    end_us, load = START_US + metered_us(needs, trial), []
    for filings, rate in _busy_rates(needs, trial):
        total = sum(filings.values())
        for office, count in filings.items():
            entry = filings_of(needs, needs.kinds[office], [office], Fraction(count * rate, total), end_us - 5 * SECOND)
            load.append(entry | {"model": "poisson" if rate == total else "evenly-spaced"})
    return {"duration": format_duration(end_us), **ledgers_of(needs, trial), "costs": _PRICES, "load": load}


def _timed(needs: Needs, trial: Trial) -> Keys:
    """A calm day, or one with faults or newcomers."""
    keys, start = ledgers_of(needs, trial), format_duration(START_US)
    code = {office: office for office in keys["offices"]}
    founders = [office for office in code if office in needs.members]
    ring = keys.get("consensus", {}).get("members", founders)
    turn = ring.index(needs.leader(trial.model, trial.part))
    if trial.liars:
        code = _to_stand_ins(needs, keys)
    kinds = {code[office]: needs.kinds[office] for office in code}
    ring = [code[office] for office in ring[turn:] + ring[:turn]]
    members = [*ring, *(code[office] for office in founders if code[office] not in ring)]
    lying, stopped = ring[: trial.liars], ring[trial.liars : trial.liars + trial.down]
    region = [office for office in needs.offices("cut_off") if office in members and trial.kind.startswith("cut")]
    joining = needs.offices("joining") if trial.kind == "join" else ()
    silent = {*lying, *stopped, *(region if trial.kind == "cut" else ())}
    asking = [office for office in members if office not in silent] or ring

    until_us = START_US + filing_us(needs, trial)
    end_us = until_us + trial.patience_us + SECOND
    allowed_us = needs.count("wait" if trial.kind == "calm" else "wait_in_trouble") or LONGEST_WAIT_US
    in_time = {"metric": "time_to_final", "stat": "max", "at_most": format_duration(min(allowed_us, trial.patience_us))}
    expect: list[Keys] = [{"id": one, "always": one} for one in (*SAFETY, *[STEADY] * (trial.kind == "calm"))]
    if trial.part == "linked":
        expect += [{"id": f"{IN_TIME}-{part}", "limit": in_time, "ledger": part} for part in _parts(trial)]
    else:
        expect.append({"id": IN_TIME, "limit": in_time})
    faults: list[Keys] = [{"at": start, "byzantine": {"office": office, "behaviour": trial.lie}} for office in lying]
    if lying:
        expect.append({"id": PROMISED, "power": {"min_liars": str(trial.liars)}})
    if stopped:
        faults.append({"at": start, "crash": stopped})
    if region:
        sides = [region, [office for office in members if office not in region]]
        faults.append({"id": "cut", "at": start, "for": format_duration(end_us - START_US), "partition": sides})
        if trial.part != "linked":
            expect.append({"id": "heals", "eventually": {"same_ledger": "all"}, "after": "cut ends", "within": "1 min"})
            end_us += MINUTE + SECOND

    keys |= first_filing(kinds[asking[-1]], asking[-1])
    steps = keys["steps"]
    for number, office in enumerate(joining, 1):
        motion = f"admit-{number}"
        steps.append({"id": motion, "propose": {"at_office": ring[0], "decision": "admit-office", "office": office}})
        steps.append({"vote": {"proposal": motion, "ballots": {ring[0]: "yes"}}})
    for number, office in enumerate(joining, 1):
        act = {"right": f"new-{number}", "kind": kinds[office], "at_office": office, "owner": "applicant"}
        steps.append({"id": f"new-{number}", "at": format_duration(until_us), "register": act})
    if joining:
        expect.append({"id": "admitted", "limit": {"metric": "refused_share", "at_most": "0 %"}})
        keys["consensus"]["members"] = ring
        keys["governance"] = {"model": "lead-office", "lead": ring[0]} | (
            {"members": members} if needs.validators else {}
        )

    mean = sum(needs.filings[office] for office in needs.seated(trial.part))
    # Filings come oftener than in life, so that one meets the worst moment, but fill at most a quarter of a line.
    room = YEAR // SECOND * needs.bandwidth_bps // (4 * 8 * (needs.entry_bytes + 500) * len(members))
    rate = max(min(YEAR // SECOND, room), PEAK * mean if trial.kind == "calm" else mean)
    # All entries of the first filing come within a millisecond.
    whole = filings_of(needs, kinds[asking[-1]], asking[-1:], YEAR // MILLISECOND, START_US + MILLISECOND)
    load = [whole | {"model": "evenly-spaced"}]
    for side in ([one for one in asking if one in region], [one for one in asking if one not in region]):
        for kind in dict.fromkeys(kinds[office] for office in side):
            these = [office for office in side if kinds[office] == kind]
            load.append(filings_of(needs, kind, these, Fraction(rate * len(these), len(side)), until_us))
    return {
        "duration": format_duration(end_us),
        **keys,
        "network": network_of(needs),
        "load": load,
        "faults": faults,
        "expect": expect,
    }


def constitution_keys(needs: Needs, name: str) -> Keys:
    """A scenario in which nothing happens under this constitution."""
    offices = offices_of(needs, needs.members)
    return {"duration": "5 s", "offices": offices, "consensus": "hub", "governance": governance_keys(needs, name)}
