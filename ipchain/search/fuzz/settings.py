"""Schedules in which settings change: endorsements and schemas by motions, and members by the emergency clause.

They have invented offices, under the edition 2027-01 or a later `law`. Times are multiples of the leader timeout.

In an emergency, offices crash, freeze or are cut off, and may come back; one or two groups try to refound, perhaps too
soon or with too few signers. A second ledger and lost entries are then true results, so their guarantees are reported
and do not count. `tests/campaign/emergencies.py` compares those reports with the offices' chains.
"""

from dataclasses import replace
from fractions import Fraction
from typing import Final

from msgspec import structs

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.generated_scenarios import filings, generated_scenario, uniform_network
from ipchain.governance.motions import AdmitOffice, Content, SuspendOffice, Upgrade
from ipchain.governance.settings import Emergency, LedgerSettings, SettingsChange
from ipchain.names import SECOND, Micros, OfficeId, PartyId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.clauses import EDITION_2027
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.data.law_editions import profiles_under
from ipchain.scenario.data.offices import INVENTED_CODES, Party, invented_profile
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import AGREE_AFTER_FAULTS, Always, Expectation, Outcome
from ipchain.scenario.sections.faults import Crash, Fault, Partition, Pause
from ipchain.scenario.sections.steps import Refound, Register, RotateKey, Step, StepAction, UpgradeOffice
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault, storm
from ipchain.search.fuzz.time_bounds import agrees_us
from ipchain.search.fuzz.tuning import ModelName, Pace, own_pace, pace, settings
from ipchain.search.fuzz.votes import ballots, proposal

WORKS: Final = "new-ledger-works"
"""The id of the check that a refounded ledger enters a filing. It presumes the drawn faults."""

_OWNER: Final = PartyId("ann")


def sometimes_with_settings(model: ModelName, seed: int, law: str = EDITION_2027) -> Scenario | None:
    """Since draw 3, one seed in twelve has a schedule of this module in place of its usual one."""
    chance = RandomStream(seed, f"fuzz:{model}:changes")
    return chance.choose((drawn_settings, drawn_emergency))(model, seed, law) if chance.happens(1, 12) else None


def drawn_settings(model: ModelName, seed: int, law: str = EDITION_2027) -> Scenario:
    """A storm in which motions change the endorsements of filings and the schema, and offices upgrade late."""
    chance = RandomStream(seed, f"fuzz:{model}:settings")
    scenario, quick = _consortium(model, seed, law, chance)
    offices, storm_us = scenario.consensus.members, chance.between(20, 30) * quick.timeout_us
    steps: list[Step] = []
    for number in range(chance.between(1, 4)):
        count, from_block = chance.between(1, len(offices)), chance.choose((0, 0, chance.between(1, 20)))
        content: Content = chance.choose(
            (
                Upgrade(SettingsChange(0, (("register", count),), from_block).version),
                Upgrade(SettingsChange(chance.between(2, 3), (), from_block).version),
            )
        )
        content = SuspendOffice(chance.choose(offices)) if chance.happens(1, 8) else content
        steps += _adopted(f"setting-{number}", content, offices, chance.below(storm_us // 2), quick)
    for office in chance.sample(offices, chance.between(1, len(offices))):
        early, late = sorted(chance.below(storm_us) for _ in range(2))
        upgrades = ((2, early), (3, late)) if chance.happens(3, 4) else ((3, late),)
        steps += (_step(f"upgrade-{office}-{one}", "upgrade", UpgradeOffice(office, one), at) for one, at in upgrades)
    if chance.happens(1, 4):
        steps.append(_step("new-key", "rotate-key", RotateKey(chance.choose(offices)), chance.below(storm_us)))
    endorse = (("register", chance.between(2, len(offices))),) if chance.happens(1, 2) else ()
    scenario = replace(
        _with_load(scenario, quick, storm_us),
        governance=replace(scenario.governance, settings=LedgerSettings(endorse=endorse)),
        steps=tuple(steps),
        faults=_storm(model, chance, offices, quick, storm_us) if chance.happens(1, 2) else (),
        duration_us=storm_us + 10 * quick.timeout_us,
    )
    if not chance.happens(1, 5):
        return scenario
    within_us = agrees_us(scenario, quick)
    agree = Expectation("all-agree", "always", Always(AGREE_AFTER_FAULTS), "must", "", "", "", 0, within_us=within_us)
    return replace(scenario, duration_us=storm_us + within_us, expect=(agree,))


def drawn_emergency(model: ModelName, seed: int, law: str = EDITION_2027) -> Scenario:
    """Offices fail, mostly so many that no quorum is left, and the others use the emergency clause."""
    chance = RandomStream(seed, f"fuzz:{model}:emergency")
    scenario, quick = _consortium(model, seed, law, chance)
    offices, unit = scenario.consensus.members, quick.timeout_us
    absent = _absent(model, chance, offices)
    present = tuple(office for office in offices if office not in absent)
    strike_us, after_us = chance.between(3 * unit, 8 * unit), chance.between(2, 4) * unit
    sure_us = strike_us + after_us + 8 * unit
    end_us = sure_us + 24 * unit
    returns_us = chance.between(strike_us + unit, end_us - 8 * unit) if chance.happens(1, 2) else end_us
    needed = chance.between(1, len(present))
    signers = {*chance.sample(present, needed), *chance.sample(offices, chance.between(0, len(offices)))}
    is_signed = chance.happens(7, 8)
    clause = Emergency(tuple(sorted(signers)), after_us, needed if is_signed else len(signers))

    def refound(name: str, group: tuple[OfficeId, ...], at_us: Micros) -> Step:
        return _step(name, "refound", Refound(chance.choose(group), group), at_us)

    steps = [refound("refound", present, sure_us)]
    if chance.happens(1, 2):
        steps.insert(0, refound("refound-early", present, chance.between(strike_us - unit, sure_us - 1)))
    faults = _absences(chance, absent, present, strike_us, returns_us, unit)
    is_plain = is_signed and returns_us == end_us
    if chance.happens(1, 4):  # the absent offices fall apart too, and some of them refound
        second = tuple(sorted(chance.sample(absent, chance.between(1, len(absent)))))
        faults.append(fault("apart", "partition", _cut(second, offices), strike_us, end_us - strike_us))
        steps.append(refound("refound-others", second, chance.between(sure_us - 4 * unit, sure_us + 8 * unit)))
    if chance.happens(1, 4):
        back = AdmitOffice(chance.choose(absent))
        steps += _adopted("readmission", back, present, sure_us + chance.between(2, 6) * unit, quick)
        is_plain = False
    elif len(present) > 1 and chance.happens(1, 4):  # the new members lose their quorum again
        faults.append(fault("again", "crash", Crash(present[1:]), sure_us + 4 * unit, end_us - sure_us - 4 * unit))
        steps.append(refound("refound-again", present[:1], sure_us + after_us + 6 * unit))
        is_plain = False
    if chance.happens(1, 4):
        faults += _storm(model, chance, offices, quick, chance.choose((strike_us, end_us - 8 * unit)))
        is_plain = False
    steps.append(
        _step("goes-on", "register", Register(RightId("goes-on"), Kind.DESIGN, present[0], _OWNER), sure_us + 1)
    )
    expect = [
        Expectation(one, "always", Always(one), "should", "", "", "", 0) for one in ("same-ledger", "nothing-lost")
    ]
    if is_plain and not _keeps_quorum(model, offices, present):
        expect.append(Expectation(WORKS, "outcome", Outcome("goes-on", "final"), "must", "", "", "", 0))
    return replace(
        _with_load(scenario, quick, end_us - 8 * unit),
        governance=replace(scenario.governance, settings=LedgerSettings(emergency=clause)),
        steps=tuple(steps),
        faults=tuple(faults),
        expect=tuple(expect),
        duration_us=end_us,
    )


def _consortium(model: ModelName, seed: int, law: str, chance: RandomStream) -> tuple[Scenario, Pace]:
    offices = INVENTED_CODES[: max(MODELS[model].smallest, chance.choose((3, 4, 5, 5)))]
    quick = structs.replace(own_pace(model, pace(chance)), block_size=500)
    network = uniform_network(
        quick.delay_us, jitter_us=quick.delay_us * chance.between(0, 60) // 100, disk_us=chance.choose((0, 0, 500))
    )
    tuned = settings(model, quick, chance)
    scenario = generated_scenario(tuned, offices, network, seed=seed, duration_us=0, name=f"drawn-{model}-{seed}")
    legal = profiles_under(law, offices)
    profiles = tuple(
        replace(invented_profile(one, f"Place {one}", OfficeId("EM")), legal=legal[one]) for one in offices
    )
    return replace(scenario, law=law, offices=profiles, parties=(Party(_OWNER, "Ann", offices[0]),)), quick


def _with_load(scenario: Scenario, quick: Pace, until_us: Micros) -> Scenario:
    """About one filing in two timeouts."""
    rate = Fraction(max(1, SECOND // (2 * quick.timeout_us)))
    return replace(scenario, load=(filings(rate, scenario.consensus.members, 0, until_us),))


def _storm(
    model: ModelName, chance: RandomStream, offices: tuple[OfficeId, ...], quick: Pace, until_us: Micros
) -> tuple[Fault, ...]:
    return storm(chance, FaultTargets(offices, MODELS[model].tolerated(len(offices)), quick), until_us)


def _keeps_quorum(model: ModelName, offices: tuple[OfficeId, ...], present: tuple[OfficeId, ...]) -> bool:
    return offices[0] in present if model == "hub" else len(present) >= MODELS[model].quorum(len(offices))


def _absent(model: ModelName, chance: RandomStream, offices: tuple[OfficeId, ...]) -> tuple[OfficeId, ...]:
    """In one schedule of eight any offices; else as many as take the quorum away, or more."""
    order, is_any = chance.sample(offices, len(offices)), chance.happens(1, 8)
    if model == "hub" and not is_any:
        order = (offices[0], *(office for office in order if office != offices[0]))
    counts = [count for count in range(1, len(offices)) if is_any or not _keeps_quorum(model, offices, order[count:])]
    return tuple(sorted(order[: chance.choose(counts)]))


def _absences(
    chance: RandomStream,
    absent: tuple[OfficeId, ...],
    present: tuple[OfficeId, ...],
    from_us: Micros,
    until_us: Micros,
    unit: Micros,
) -> list[Fault]:
    """Offices that are cut off before they crash may take final entries with them."""
    cut, roll = _cut(absent, (*absent, *present)), chance.below(8)
    if roll < 3:
        return [fault("absent", "partition", cut, from_us, until_us - from_us)]
    if roll < 5:
        return [fault("absent", "crash", Crash(absent), from_us, until_us - from_us)]
    if roll < 6:
        return [fault("absent", "pause", Pause(absent), from_us, until_us - from_us)]
    crash_us = min(from_us + chance.between(unit, 6 * unit), until_us - 1)
    return [
        fault("cut-off", "partition", cut, from_us, crash_us - from_us + 1),
        fault("absent", "crash", Crash(absent), crash_us, until_us - crash_us),
    ]


def _cut(group: tuple[OfficeId, ...], offices: tuple[OfficeId, ...]) -> Partition:
    return Partition(groups=(group, tuple(office for office in offices if office not in group)))


def _adopted(name: str, content: Content, voters: tuple[OfficeId, ...], at_us: Micros, quick: Pace) -> list[Step]:
    """A motion, and a yes from every voter."""
    cast = ballots(f"{name}-ballots", name, tuple((office, "yes") for office in voters), at_us + 2 * quick.timeout_us)
    return [proposal(name, voters[0], content, at_us, 20 * quick.timeout_us), cast]


def _step(name: str, verb: str, act: StepAction, at_us: Micros) -> Step:
    return Step(name, verb, act, at_us, None, "final", "", "", 0)
