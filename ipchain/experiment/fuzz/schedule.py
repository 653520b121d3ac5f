"""Drawn fault schedules: one seed decides the consortium, its network, the load, votes and everything that goes wrong.

A schedule has three phases (TigerBeetle's simulator does the first two alike):

1. Storm. Anything may fail, any number of offices at a time. What is promised at every moment must hold.
2. Core. A drawn part of the offices that is enough to go on is healed wholly. The others stay broken: down, cut off or
   slow. What is filed at the core must become final there within a bound that follows from the schedule (`bounds`).
3. Calm, in one schedule of five. Everybody is healed, and all must come to hold the same ledger with every request
   that was ever taken in.

In one of five, where the protocol bears liars, some offices lie instead of being broken (`liars`).
In half of the schedules the offices also vote (`motions`), in three of ten, where the protocol can change its members,
about who agrees on blocks (`comings`). In a quarter, where offices can find out whether their copy is the latest,
everybody deals with one right (`contention`). A schedule is an ordinary scenario, so what it finds can be written as
a file.

Not here: which faults there are (`trouble`), how the protocols are tuned (`tuning`), how long they may take (`bounds`).
"""

from dataclasses import replace
from fractions import Fraction
from typing import Final

from ipchain.adversary.catalogue import DECEITS, is_possible_under
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.fuzz.fault_kinds import Scene, fault, silences, storm
from ipchain.experiment.fuzz.time_bounds import agrees_us, goes_on_us, settles_us
from ipchain.experiment.fuzz.tuning import ModelName, Pace, may_be_away, pace, settings, with_other_guards
from ipchain.experiment.fuzz.votes import least_members, with_changing_members, with_motions, without_expulsions
from ipchain.experiment.generated_scenarios import filings, generated_scenario, uniform_network
from ipchain.names import MILLISECOND, Micros, OfficeId, PartyId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.expectations import Always, Eventually, Expectation
from ipchain.scenario.faults import Byzantine, Crash, Fault, FaultKind, MessageFault, Mishap, Partition, Pause, Slow
from ipchain.scenario.guarantees import byzantine_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.offices import INVENTED_CODES, Party, invented_profile
from ipchain.scenario.steps import Act, Assign, Extend, Query, Register, Step, Verb

# One right that everybody deals with at once: drawn sales at all offices, and clients who ask for the latest copy.
#
# Filings of their own never meet. Sales of one right do: whoever comes second is refused, and whoever asks must not be
# told what is over. What clients were told then makes a history worth judging (`checkers.histories`).
#
# Not here: motions (`motions`) and members who come and go (`comings`).


CONTESTED: Final = RightId("contested")
_PARTIES: Final = (PartyId("first"), PartyId("second"))


def with_contested_right(scenario: Scenario, chance: RandomStream, until_us: Micros) -> Scenario:
    """The scenario with a trade mark at every office, and 4 to 12 sales of it before `until_us`, each with questions.

    Somebody asks elsewhere soon after every sale: that is when an old copy shows.

    For models whose offices can find out whether their copy is the latest (`catalogue.Model.confirms`).
    """
    offices = tuple(office.code for office in scenario.offices)
    home, *others = chance.sample(offices, len(offices))
    steps = [
        _step("contested-filing", "register", Register(CONTESTED, Kind.TRADE_MARK, home, _PARTIES[0]), 0),
        _step("contested-extension", "extend", Extend(CONTESTED, home, tuple(sorted(others))), until_us // 20),
    ]
    for number in range(chance.between(4, 12)):
        at_us = chance.below(until_us)
        seller, buyer = chance.sample(_PARTIES, 2)
        sale = Assign(CONTESTED, chance.choose(offices), seller, buyer)
        steps.append(_step(f"contested-sale-{number}", "assign", sale, at_us))
        for turn in range(chance.between(1, 3)):
            at_us += chance.below(until_us // 20)
            look = Query(CONTESTED, chance.choose(offices), latest=True)
            steps.append(_step(f"contested-look-{number}-{turn}", "query", look, min(at_us, until_us)))
    parties = tuple(Party(party, party.capitalize(), home) for party in _PARTIES)
    return replace(scenario, parties=(*scenario.parties, *parties), steps=(*scenario.steps, *steps))


def _step(name: str, verb: Verb, act: Act, at_us: Micros) -> Step:
    return Step(name, verb, act, at_us, None, "final", "", "", 0)


# Drawn liars: some offices of a drawn schedule are dishonest instead of broken.
#
# Whoever is left out of the core lies from the beginning until the others have shown that they go on without it; where
# the core is everybody, one office lies in the storm. Never more lie than the protocol can bear, so nothing that it
# promises may break. Each liar draws one to three ways to lie, of those that its protocol has words for.
#
# Not here: the ways to lie (`ipchain.adversary`).


MOST_WAYS: Final = 3

WHOLE_BLOCKS: Final = 500
"""Entries in a block, from which on nothing queues."""

OUT_OF_THE_CORE: Final = "broken-"
"""How faults are called that keep an office out of the core (`schedule`)."""

ASKED_OF_CORE: Final = "core-"
"""How the filings are called by which the core shows that it goes on."""


def sometimes_with_liars(scenario: Scenario, chance: RandomStream, *, always: bool = False) -> Scenario:
    """One schedule of five has liars, or every one; the others stay as they are."""
    if chance.happens(1, 5):
        return with_liars(scenario, chance)
    # Another schedule of the same seed has a name of its own.
    return with_liars(replace(scenario, name=f"{scenario.name}-with-liars"), chance) if always else scenario


def with_liars(scenario: Scenario, chance: RandomStream) -> Scenario:
    """The same schedule with liars; as it is where the protocol bears none, and where it has some already."""
    model = scenario.consensus.model
    if MODELS[model].trust != "may lie" or byzantine_offices(scenario):
        return scenario
    away = [fault for fault in scenario.faults if fault.id.startswith(OUT_OF_THE_CORE)]
    if away:
        liars = chance.sample(away, chance.between(1, len(away)))
        # Where a block holds few entries, an office less in the storm leaves more of them than can be owed in time.
        lies_in_the_storm = scenario.consensus.settings.block_size >= WHOLE_BLOCKS
        lies = []
        for absence in liars:
            healed_us, office = absence.from_us or 0, OfficeId(absence.id.removeprefix(OUT_OF_THE_CORE))
            begins_us = 0 if lies_in_the_storm else healed_us
            lies.append(_lie(chance, model, office, begins_us, healed_us + absence.for_us))
        kept = tuple(fault for fault in scenario.faults if fault not in liars)
        return replace(scenario, faults=(*kept, *lies))
    if MODELS[model].tolerated(least_members(scenario)) < 1:
        scenario = without_expulsions(scenario)  # those who stayed would be too few to bear a liar
    asked = [step for step in scenario.steps if isinstance(step.act, Register) and step.id.startswith(ASKED_OF_CORE)]
    speakers = {step.act.at_office for step in asked if isinstance(step.act, Register)}
    others = [office for office in scenario.consensus.members if office not in speakers]
    healed_us = min(step.at_us or 0 for step in asked)
    return replace(scenario, faults=(*scenario.faults, _lie(chance, model, chance.choose(others), 0, healed_us)))


def _lie(chance: RandomStream, model: str, office: OfficeId, begins_us: Micros, until_us: Micros) -> Fault:
    able = [behaviour for behaviour in DECEITS if is_possible_under(behaviour, model)]
    ways = chance.sample(able, chance.between(1, MOST_WAYS))
    return Fault(f"lies-{office}", "byzantine", Byzantine(office, ways), begins_us, None, until_us - begins_us, "", 0)


_CITIES: Final = tuple(map(OfficeId, ("EM", "US", "JP", "KR", "CN", "GB", "AU")))
_OWNER: Final = PartyId("ann")


def drawn(model: ModelName, seed: int, *, liars: bool = False) -> Scenario:
    """The schedule of this seed for this model. Any whole number is a seed. With `liars` none is without them."""
    chance = RandomStream(seed, f"fuzz:{model}")
    size = chance.choose((3, 3, 3, 5, 5, 7) if MODELS[model].smallest < 4 else (4, 4, 4, 5, 7))
    offices = INVENTED_CODES[:size]
    quick = pace(chance)
    tuned = settings(model, quick, chance)
    storm_us = chance.between(1_000, 4_000) * MILLISECOND
    scene = Scene(offices, MODELS[model].tolerated(size), quick)
    # Liveness is not owed under more load than small blocks can take.
    rate = Fraction(chance.between(1, 6) if quick.block_size >= 500 else 1)
    loss = Fraction(chance.choose((0, 0, 0, 1, 3, 8)), 100)
    network = uniform_network(
        quick.delay_us,
        jitter_us=quick.delay_us * chance.between(0, 60) // 100,
        shape=chance.choose(("normal", "uniform", "exponential")),
        duplicate=Fraction(chance.choose((0, 0, 5, 20)), 100),
        disk_us=chance.choose((0, 0, 100, 500)),
    )
    faults = storm(chance, scene, storm_us)
    if loss:
        faults = (*faults, fault("weak-lines", "lose", MessageFault(loss), 0, storm_us))
    quiet = RandomStream(seed, f"fuzz:{model}:silences")
    if quiet.happens(1, 8):
        faults = (*faults, *silences(quiet, quick, storm_us))
    scenario = generated_scenario(
        tuned,
        offices,
        network,
        seed=seed,
        duration_us=storm_us,
        name=f"drawn-{model}-{seed}",
        load=(filings(rate, offices, 0, storm_us),),
        faults=faults,
    )
    scenario = replace(
        scenario,
        offices=tuple(
            invented_profile(code, f"Place {code}", city) for code, city in zip(offices, _CITIES, strict=False)
        ),
        parties=(Party(_OWNER, "Ann", offices[0]),),
    )
    speaker = chance.choose(offices)
    # Drawn from streams of their own: schedules without votes stay what they are when votes change.
    voting = RandomStream(seed, f"fuzz:{model}:motions")
    if voting.happens(1, 2):
        comings = RandomStream(seed, f"fuzz:{model}:members")
        if MODELS[model].next_epoch is not None and comings.happens(3, 5):
            scenario = with_changing_members(scenario, comings, MODELS[model].smallest, storm_us, speaker)
        else:
            scenario = with_motions(scenario, voting, storm_us, speaker)
    contention = RandomStream(seed, f"fuzz:{model}:contention")
    if MODELS[model].confirms and contention.happens(1, 4):
        scenario = with_contested_right(scenario, contention, storm_us)
    healed = _healed(scenario, model, scene, speaker, RandomStream(seed, f"fuzz:{model}:core"))
    return sometimes_with_liars(healed, RandomStream(seed, f"fuzz:{model}:liars"), always=liars)


def _healed(scenario: Scenario, model: ModelName, scene: Scene, speaker: OfficeId, chance: RandomStream) -> Scenario:
    """After the storm: a core is well and must go on, the others stay broken; sometimes all are healed in the end."""
    healed_us, quick, tuned = scenario.duration_us, scene.pace, scenario.consensus.settings
    # The hub alone orders everything: it is the first office, and always of the core.
    spared = {speaker, scene.offices[0]} if model == "hub" else {speaker}
    others = tuple(office for office in scene.offices if office not in spared)
    if model == "hub":
        # It goes on alone; but after a crash it speaks only once somebody has told it what was heard from it before.
        most = len(scene.offices) - 1 - MODELS[model].restart_quorum(len(scene.offices))
    else:
        most = may_be_away(tuned, model, least_members(scenario))
    away = tuple(sorted(chance.sample(others, chance.between(0, min(most, len(others))))))
    core = tuple(office for office in scene.offices if office not in away)
    broken = {office: _for_good(chance, office, quick) for office in away}
    mishaps = [what for _, what in broken.values()]
    # Filed a moment after the healing: before it, the word of it might still get lost.
    first_us = healed_us + MILLISECOND
    settled_us = first_us + settles_us(scenario, quick, mishaps)
    core_until_us = settled_us + goes_on_us(tuned, quick, mishaps)
    faults = tuple(
        fault(f"broken-{office}", kind, what, healed_us, core_until_us - healed_us)
        for office, (kind, what) in broken.items()
    )
    first, second = _filing("core-settles", speaker, first_us), _filing("core-goes-on", speaker, settled_us)
    expect = [_final(first, core, settled_us - first_us), _final(second, core, core_until_us - settled_us)]
    end_us = core_until_us
    if chance.happens(1, 5):
        within_us = agrees_us(scenario, quick)
        end_us += within_us
        expect.append(_everybody_agrees(within_us))
    if not away:
        guards = RandomStream(scenario.seed, f"fuzz:{model}:guards")
        tuned = with_other_guards(tuned, guards)
    return replace(
        scenario,
        consensus=replace(scenario.consensus, settings=tuned),
        duration_us=end_us,
        steps=(*scenario.steps, first, second),
        faults=(*scenario.faults, *faults),
        expect=tuple(expect),
    )


def _for_good(chance: RandomStream, office: OfficeId, quick: Pace) -> tuple[FaultKind, Mishap]:
    """How an office outside the core stays broken."""
    broken: tuple[tuple[FaultKind, Mishap], ...] = (
        ("crash", Crash((office,))),
        ("partition", Partition(isolate=(office,))),
        ("pause", Pause((office,))),
        ("slow", Slow((office,), None, plus_us=quick.patience_us * chance.choose((1, 4, 16)))),
        ("lose", MessageFault(Fraction(chance.between(10, 90), 100), (office,))),
    )
    return chance.choose(broken)


def _filing(name: str, office: OfficeId, at_us: Micros) -> Step:
    act = Register(RightId(name), Kind.DESIGN, office, _OWNER)
    return Step(name, "register", act, at_us, None, "final", "", "", 0)


def _final(step: Step, offices: tuple[OfficeId, ...], within_us: Micros) -> Expectation:
    """What is filed there becomes final at all these offices in time."""
    check = Eventually("entry", offices, step.id)
    return Expectation(f"{step.id}-is-final", "eventually", check, "must", "", "", "", 0, within_us=within_us)


def _everybody_agrees(within_us: Micros) -> Expectation:
    """All hold one ledger in time, with everything that was taken in."""
    check = Always("registers-agree-after-faults")
    return Expectation("all-agree", "always", check, "must", "", "", "", 0, within_us=within_us)
