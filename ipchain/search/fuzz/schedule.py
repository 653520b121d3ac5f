"""Random schedules: one seed determines the consortium, network, load, votes and faults.

A schedule has three phases; TigerBeetle's simulator has the first two:

1. Storm. Any number of offices may fail in any way. All invariants must hold.
2. Core. A random quorum of offices is healed. The others stay down, cut off or slow. A filing at the core must become
   final there within a bound derived from the schedule (`time_bounds`).
3. Calm, in one schedule of five. All offices are healed and must reach the same ledger, with every accepted request.

Where the protocol supports it, one schedule in five has Byzantine offices, three in ten change the membership, and one
in four has concurrent sales and linearizable reads of one right. Half of all schedules have motions (`votes`). A
schedule is an ordinary scenario, so a failing one can be written to a file.

That is draw 1. Draw 2 adds to it, from random streams of its own: more liars, legal acts (`acts`), deaf offices, late
replies, deposed leaders and calm networks (`occasions`). Both are under the law 2026-12. Draw 3 puts a
quarter of the schedules, none of them with legal acts, under the edition 2027-01 and adds a story (`stories`), and its
liars make false certificates. Draw 4 has the edition 2027-02 in place of 2027-01, and its acts in the stories. Draw 5
has `sometimes_with_non_validators`. Draw 6 has `sometimes_with_leader_changes`, misplaced acts in the stories, and for
every protocol of a user a storm that lasts several of its timeouts.
A numbered draw never changes, so a recorded seed keeps its schedule. The default, `latest`, is not pinned: it has all
of draw 6, under the newest law.

Since draw 3 a user's Byzantine protocol has a storm of 8 to 16 of its own timeouts, no legal acts, and `own_liars`.
`sometimes_with_history` gives some seeds of draw 3 another schedule, with one of the `histories` in place of the storm.

Not here: the faults (`fault_kinds`) and the protocol settings (`tuning`).
"""

from dataclasses import replace
from fractions import Fraction
from itertools import cycle
from typing import Final, Literal, get_args

from msgspec import structs

from ipchain.adversary.by_type import BY_TYPE
from ipchain.adversary.catalogue import DECEITS, is_possible_under
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.experiment.generated_scenarios import filings, generated_scenario, uniform_network
from ipchain.names import MILLISECOND, SECOND, Micros, OfficeId, PartyId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.clauses import EDITION_2026, EDITION_2027, EDITION_2027_02, NEWEST_EDITION
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.completing.guarantees import AUDITED, byzantine_offices
from ipchain.scenario.data.law_editions import profiles_under
from ipchain.scenario.data.offices import INVENTED_CODES, OfficeProfile, Party, invented_profile, load_profile
from ipchain.scenario.loader import complete_steps
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.consensus import RELAY_WINDOW_US
from ipchain.scenario.sections.expectations import Always, Eventually, Expectation, Outcome
from ipchain.scenario.sections.faults import (
    Byzantine,
    Crash,
    Fault,
    FaultDetails,
    FaultKind,
    MessageFault,
    Partition,
    Pause,
    Slow,
)
from ipchain.scenario.sections.steps import Assign, Extend, Query, Register, Step, StepAction, Verb
from ipchain.scenario_driver.distributions import exponential, normal, uniform
from ipchain.search.fuzz import occasions
from ipchain.search.fuzz.acts import with_acts
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault, silences, storm
from ipchain.search.fuzz.histories import History, histories_of, with_interrupted_changes, with_lost_disk
from ipchain.search.fuzz.leader_changes import with_leader_changes
from ipchain.search.fuzz.own_liars import with_behaviours, with_own_liars
from ipchain.search.fuzz.stories import with_story
from ipchain.search.fuzz.time_bounds import GOES_ON, agrees_us, goes_on_us, settles_us
from ipchain.search.fuzz.tuning import ModelName, Pace, may_be_away, own_pace, pace, settings, with_other_guards
from ipchain.search.fuzz.votes import (
    least_members,
    with_changing_members,
    with_motions,
    with_non_validators,
    without_expulsions,
)

Draw = Literal[1, 2, 3, 4, 5, 6, "latest"]
"""A version of the generator. The numbered ones are pinned; `latest` may change in any release."""

NEWEST: Final[Draw] = "latest"


def is_at_least(draw: Draw, number: int) -> bool:
    """True if this version of the generator has what the numbered draw introduced."""
    return draw == "latest" or draw >= number


def law_of(draw: Draw) -> str:
    """The edition of the schedules with a legal story, changed settings or several ledgers."""
    if draw == "latest":
        return NEWEST_EDITION
    return EDITION_2027_02 if draw >= 4 else EDITION_2027


def _base_law_of(draw: Draw) -> str:
    """The edition of all other schedules."""
    return NEWEST_EDITION if draw == "latest" else EDITION_2026


CONTESTED: Final = RightId("contested")
_PARTIES: Final = (PartyId("first"), PartyId("second"))


def with_contested_right(scenario: Scenario, chance: RandomStream, until_us: Micros) -> Scenario:
    """Add a trade mark at every office, and 4 to 12 sales of it before `until_us`.

    Independent filings never conflict. Sales of one right do, which gives the linearizability checker a useful history.
    A read at another office follows each sale closely, when a stale copy would show.

    Only for models with linearizable reads (`catalogue.Model.confirms`).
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


def _step(name: str, verb: Verb, act: StepAction, at_us: Micros) -> Step:
    return Step(name, verb, act, at_us, None, "final", "", "", 0)


MOST_WAYS: Final = 3

WHOLE_BLOCKS: Final = 500
"""The block size from which entries do not queue."""

OUT_OF_THE_CORE: Final = "broken-"
"""Id prefix of the faults that keep an office out of the core."""

ASKED_OF_CORE: Final = "core-"
"""Id prefix of the filings that test the core's liveness."""


def sometimes_with_liars(scenario: Scenario, chance: RandomStream, *, always: bool = False) -> Scenario:
    """One schedule of five has liars, or every one; the others stay as they are."""
    if chance.happens(1, 5):
        return with_liars(scenario, chance)
    # It differs from the seed's usual schedule, so it needs another name.
    return with_liars(replace(scenario, name=f"{scenario.name}-with-liars"), chance) if always else scenario


def with_liars(scenario: Scenario, chance: RandomStream) -> Scenario:
    """Add Byzantine offices, unless the protocol tolerates none or the schedule has some.

    Offices outside the core lie from the start until the core has shown progress. If all are in the core, one lies
    during the storm. Their number stays within the protocol's bound, and each draws one to three behaviours
    (`ipchain.adversary`).
    """
    model = scenario.consensus.model
    if MODELS[model].trust != "may lie" or byzantine_offices(scenario):
        return scenario
    away = [fault for fault in scenario.faults if fault.id.startswith(OUT_OF_THE_CORE)]
    if away:
        liars = chance.sample(away, chance.between(1, len(away)))
        # With small blocks, losing an office in the storm leaves a backlog beyond the time bound.
        lies_in_the_storm = scenario.consensus.settings.block_size >= WHOLE_BLOCKS
        lies = []
        for absence in liars:
            healed_us, office = absence.from_us or 0, OfficeId(absence.id.removeprefix(OUT_OF_THE_CORE))
            begins_us = 0 if lies_in_the_storm else healed_us
            lies.append(_lie(chance, model, office, begins_us, healed_us + absence.for_us))
        kept = tuple(fault for fault in scenario.faults if fault not in liars)
        return replace(scenario, faults=(*kept, *lies))
    if MODELS[model].tolerated(least_members(scenario)) < 1:
        scenario = without_expulsions(scenario)  # too few members would remain to tolerate a liar
    asked = [step for step in scenario.steps if isinstance(step.act, Register) and step.id.startswith(ASKED_OF_CORE)]
    speakers = {step.act.at_office for step in asked if isinstance(step.act, Register)}
    others = [office for office in scenario.consensus.members if office not in speakers]
    healed_us = min(step.at_us or 0 for step in asked)
    return replace(scenario, faults=(*scenario.faults, _lie(chance, model, chance.choose(others), 0, healed_us)))


_CHANGES: Final = ("nudge-certificates", "vary")
"""The behaviours since draw 2."""

_FALSE_CERTIFICATES: Final = ("false-votes", "old-proof")
"""The behaviours since draw 3."""


def _with_false_certificates(scenario: Scenario, chance: RandomStream) -> Scenario:
    """Each of these behaviours is added to the liars of every second schedule."""
    model = scenario.consensus.model
    more = [name for name in _FALSE_CERTIFICATES if is_possible_under(name, model) and chance.happens(1, 2)]
    return with_behaviours(scenario, lambda drawn: (*more, *drawn))


def _with_changed_messages(scenario: Scenario, chance: RandomStream, *, always: bool) -> Scenario:
    """Three more schedules in eight get liars, and these also send changed copies of messages."""
    lied = with_liars(scenario, chance) if chance.happens(3, 8) else scenario
    if lied is scenario or lied.steps != scenario.steps:  # no expulsion is given up for them
        return with_liars(replace(scenario, name=f"{scenario.name}-with-liars"), chance) if always else scenario
    change = chance.choose((*_CHANGES, "vary"))
    return with_behaviours(lied, lambda drawn: (*drawn[2:], change))


def _lie(chance: RandomStream, model: str, office: OfficeId, begins_us: Micros, until_us: Micros) -> Fault:
    table, later = MODELS[model].message_table, (*_CHANGES, *_FALSE_CERTIFICATES)
    able = [name for name, behaviour in DECEITS.items() if behaviour.fits(table) and name not in later]
    ways = chance.sample(able, chance.between(1, MOST_WAYS))
    return Fault(f"lies-{office}", "byzantine", Byzantine(office, ways), begins_us, None, until_us - begins_us, "", 0)


_CITIES: Final = tuple(map(OfficeId, ("EM", "US", "JP", "KR", "CN", "GB", "AU")))
_OWN_SIZES: Final = (4, 4, 4, 4, 4, 4, 5, 5, 5, 6, 7)
"""Wrong quorums show only where the offices are not 3f + 1."""

_OWNER: Final = PartyId("ann")

_REAL: Final = tuple(map(OfficeId, ("AU", "CH", "CN", "DE", "EM", "GB", "IN", "JP", "KR", "US")))
"""Offices whose laws differ in opposition, start of the term and licences."""

_IN_STORIES: Final = (*_REAL, *map(OfficeId, ("BR", "CA", "FR", "IB", "IB", "IB", "QP", "QP", "QP", "QP")))
"""Further laws on challenges and rank, WIPO, and an invented office that can be a court."""

_RELAY_WINDOWS_US: Final = (0, RELAY_WINDOW_US, 1_000 * MILLISECOND)
"""Drawn loads are light, so that entries often wait only in the longest."""


def preload(model: str) -> None:
    """Load the tables and laws that some schedules of this model need, so that forked workers inherit them."""
    for table in (normal, uniform, exponential):
        table()
    for code in _IN_STORIES if MODELS[model].trust != "may lie" else ():
        _office(code, _CITIES[0], NEWEST_EDITION)


def _office(code: OfficeId, city: OfficeId, law: str) -> OfficeProfile:
    """A real office, or an invented one in this city, under this law."""
    office = invented_profile(code, f"Place {code}", city) if code in INVENTED_CODES else load_profile(code)
    return replace(office, legal=profiles_under(law, (code,))[code])


def _with_offices(scenario: Scenario, codes: tuple[OfficeId, ...], draw: Draw) -> Scenario:
    """Give the schedule these offices, under the draw's law."""
    law = _base_law_of(draw)
    offices = tuple(_office(code, city, law) for code, city in zip(codes, cycle(_CITIES)))
    return replace(scenario, law=law, offices=offices)


def drawn(
    model: ModelName, seed: int, *, liars: bool = False, draw: Draw = NEWEST, non_validators: int = 0
) -> Scenario:
    """The schedule of this seed and model. Any integer is a seed. `liars` forces Byzantine offices.

    It has `non_validators` more offices, which never order.
    """
    chance = RandomStream(seed, f"fuzz:{model}")
    size = chance.choose((3, 3, 3, 5, 5, 7) if MODELS[model].smallest < 4 else (4, 4, 4, 5, 7))
    is_own = is_at_least(draw, 3) and MODELS[model].trust == "may lie" and not MODELS[model].message_table.kinds
    size = max(chance.choose(_OWN_SIZES) if is_own else size, MODELS[model].smallest) + non_validators
    legal = RandomStream(seed, f"fuzz:{model}:acts")
    has_acts = is_at_least(draw, 2) and not is_own and legal.happens(1, 3)
    # Real offices are never shown lying.
    is_real = has_acts and MODELS[model].trust != "may lie" and legal.happens(1, 2)
    offices = tuple(sorted(legal.sample(_REAL, size))) if is_real else INVENTED_CODES[:size]
    telling = RandomStream(seed, f"fuzz:{model}:story")
    has_story = is_at_least(draw, 3) and not (has_acts or is_own) and telling.happens(3, 8)
    if has_story and MODELS[model].trust != "may lie" and telling.happens(3, 4):
        offices = _offices_of_story(telling, size)
    quick = own_pace(model, pace(chance))
    quick = structs.replace(quick, block_size=WHOLE_BLOCKS) if is_own else quick
    tuned = settings(model, quick, chance)
    storm_us = quick.timeout_us * chance.between(8, 16) if is_own else chance.between(1_000, 4_000) * MILLISECOND
    fault_targets = FaultTargets(offices, MODELS[model].tolerated(size), quick)
    # Liveness is not guaranteed under more load than small blocks can take.
    rate = Fraction(chance.between(1, 6) if quick.block_size >= 500 else 1)
    rate = Fraction(max(1, 3 * SECOND // quick.timeout_us)) if is_own else rate
    if is_at_least(draw, 6) and not is_own and model not in get_args(ModelName):
        storm_us = max(storm_us, quick.timeout_us * chance.between(8, 16))
        rate = min(rate, Fraction(max(1, 3 * SECOND // quick.timeout_us)))
    loss = Fraction(chance.choose((0, 0, 0, 1, 3, 8)), 100)
    network = uniform_network(
        quick.delay_us,
        jitter_us=quick.delay_us * chance.between(0, 60) // 100,
        shape=chance.choose(("normal", "uniform", "exponential")),
        duplicate=Fraction(chance.choose((0, 0, 5, 20)), 100),
        disk_us=chance.choose((0, 0, 100, 500)),
    )
    faults = storm(chance, fault_targets, storm_us)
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
    window_us = 0 if draw == 1 else RandomStream(seed, f"fuzz:{model}:relay").choose(_RELAY_WINDOWS_US)
    scenario = replace(
        _with_offices(scenario, offices, draw),
        parties=(Party(_OWNER, "Ann", offices[0]),),
        consensus=replace(scenario.consensus, relay_window_us=window_us),
    )
    speaker = chance.choose(offices)
    # Separate random streams: changing how votes are drawn leaves other schedules unchanged.
    voting = RandomStream(seed, f"fuzz:{model}:motions")
    if non_validators:
        scenario = with_non_validators(scenario, voting, non_validators, storm_us, speaker)
    elif voting.happens(1, 2):
        comings = RandomStream(seed, f"fuzz:{model}:members")
        if MODELS[model].next_epoch is not None and comings.happens(3, 5):
            scenario = with_changing_members(scenario, comings, MODELS[model].smallest, storm_us, speaker)
        else:
            scenario = with_motions(scenario, voting, storm_us, speaker)
    contention = RandomStream(seed, f"fuzz:{model}:contention")
    if MODELS[model].confirms and contention.happens(1, 4):
        scenario = with_contested_right(scenario, contention, storm_us)
    lies = RandomStream(seed, f"fuzz:{model}:liars")
    if draw == 1:
        return sometimes_with_liars(_healed(scenario, model, fault_targets, speaker), lies, always=liars)
    if has_acts:
        scenario = with_acts(scenario, legal, speaker)
    scenario = _with_occasions(scenario, model, fault_targets, speaker)
    if not any(one.id.startswith(OUT_OF_THE_CORE) for one in scenario.faults):
        scenario = _with_whole_core(scenario, fault_targets.pace, RandomStream(seed, f"fuzz:{model}:whole"))
    if has_story:
        away = {one.id.removeprefix(OUT_OF_THE_CORE) for one in scenario.faults}
        core = [office for office in offices if office not in away]
        scenario = with_story(scenario, telling, speaker, core, law_of(draw), misplaces=is_at_least(draw, 6))
    if draw == "latest":
        # The loader does the same, and a find must leave the same trace when it is read from its file.
        scenario = replace(scenario, steps=complete_steps(scenario.steps, scenario))
    asked = ("honest-proofs-hold", *[AUDITED] * (model != "hub"), *["due-dates"] * (has_acts or has_story))
    scenario = replace(scenario, expect=(*scenario.expect, *map(_always, asked)))
    if any(one.id == STEADY for one in scenario.expect) and not liars:
        return scenario
    # A liar may force a change of leader.
    scenario = replace(scenario, expect=tuple(one for one in scenario.expect if one.id != STEADY))
    lied = sometimes_with_liars(scenario, lies)
    if lied is scenario:
        lied = _with_changed_messages(scenario, RandomStream(seed, f"fuzz:{model}:certificates"), always=liars)
    if is_own:
        return with_own_liars(lied, fault_targets, storm_us)
    return _with_false_certificates(lied, RandomStream(seed, f"fuzz:{model}:false")) if is_at_least(draw, 3) else lied


def _offices_of_story(chance: RandomStream, size: int) -> tuple[OfficeId, ...]:
    return tuple(sorted(tuple(dict.fromkeys(chance.sample(_IN_STORIES, len(_IN_STORIES))))[:size]))


def drawn_story(seed: int, draw: Draw = NEWEST) -> Scenario:
    """A legal story and nothing else: no faults, votes or load, and a hub that orders each entry at once."""
    chance = RandomStream(seed, "fuzz:law")
    size = chance.choose((3, 3, 3, 5, 5, 7))
    offices = _offices_of_story(chance, size) if chance.happens(3, 4) else INVENTED_CODES[:size]
    scenario = generated_scenario(
        HubSettings(block_interval_us=0),
        offices,
        uniform_network(MILLISECOND),
        seed=seed,
        duration_us=10 * SECOND,
        name=f"drawn-law-{seed}",
        expect=(_always("due-dates"),),
    )
    consensus = replace(scenario.consensus, relay_window_us=0)
    scenario = replace(_with_offices(scenario, offices, draw), consensus=consensus)
    return with_story(scenario, chance, chance.choose(offices), offices, law_of(draw), misplaces=is_at_least(draw, 6))


def sometimes_with_non_validators(model: ModelName, seed: int, *, liars: bool, draw: Draw) -> Scenario | None:
    """Since draw 5, one seed in five has members that do not order. Where a validator lies, one of them may lie too.

    Not under a hub, where this is always so, nor under a user's protocol.
    """
    chance = RandomStream(seed, f"fuzz:{model}:non-validators")
    if model == "hub" or model not in get_args(ModelName) or not chance.happens(1, 5):
        return None
    scenario = drawn(model, seed, liars=liars, draw=draw, non_validators=chance.between(1, 3))
    lying, office = byzantine_offices(scenario), chance.choose(scenario.governance.constitution.non_validators)
    asked = next(step for step in scenario.steps if step.id.startswith(ASKED_OF_CORE))
    assert isinstance(asked.act, Register)
    if not lying or office in {*lying, asked.act.at_office}:
        return scenario
    return replace(scenario, faults=(*scenario.faults, _lie(chance, model, office, 0, asked.at_us or 0)))


def sometimes_with_history(model: ModelName, seed: int, *, liars: bool, draw: Draw = NEWEST) -> Scenario | None:
    """Since draw 3, one seed in ten has one of the `histories`. With `liars`, only under a user's protocol."""
    is_drawn = RandomStream(seed, f"fuzz:{model}:has-history").happens(1, 10) and histories_of(model)
    if not is_drawn or (liars and model in get_args(ModelName)):
        return None
    scenario, chance = drawn_history(model, seed, draw), RandomStream(seed, f"fuzz:{model}:history-liar")
    if not liars:
        return scenario
    # With one behaviour it often takes part in every step, as the history needs.
    lie = Byzantine(chance.choose(scenario.consensus.members[1:]), (chance.choose(tuple(BY_TYPE)),))
    healed_us = next(step.at_us for step in scenario.steps if step.id.startswith(ASKED_OF_CORE)) or 0
    lies = fault(f"lies-{lie.office}", "byzantine", lie, 0, healed_us)
    return replace(scenario, name=f"{scenario.name}-with-liars", faults=(*scenario.faults, lies))


def drawn_history(model: ModelName, seed: int, draw: Draw = NEWEST) -> Scenario:
    """A schedule with one of the `histories` in place of the storm. All offices recover."""
    chance = RandomStream(seed, f"fuzz:{model}:history")
    history = chance.choose(histories_of(model))
    spare = chance.choose((1, 2) if history is with_interrupted_changes else (0, 0, 0, 1))
    return _with_history(model, seed, chance, history, spare, draw)


def sometimes_with_leader_changes(model: ModelName, seed: int, draw: Draw = NEWEST) -> Scenario | None:
    """Since draw 6, one seed in five has `leader_changes`; every second where the protocol has no other history."""
    chance = RandomStream(seed, f"fuzz:{model}:leader-changes")
    if model == "hub" or not chance.happens(1, 5 if histories_of(model) else 2):
        return None
    spare = chance.choose((0, 0, 0, 0, 1, 2, 2) if MODELS[model].smallest < 4 else (0, 0, 0, 1))
    return _with_history(model, seed, chance, with_leader_changes, spare, draw)


def _with_history(
    model: ModelName, seed: int, chance: RandomStream, history: History, spare: int, draw: Draw
) -> Scenario:
    offices = INVENTED_CODES[: max(3, MODELS[model].smallest) + spare]
    quick = own_pace(model, structs.replace(pace(chance), block_interval_us=0, block_size=WHOLE_BLOCKS))
    scenario = generated_scenario(
        settings(model, quick, chance),
        offices,
        uniform_network(quick.delay_us),
        seed=seed,
        duration_us=0,
        name=f"drawn-{model}-{seed}",
    )
    scenario = replace(
        _with_offices(scenario, offices, draw),
        parties=(Party(_OWNER, "Ann", offices[0]),),
        consensus=replace(scenario.consensus, relay_window_us=0),
    )
    targets = FaultTargets(offices, MODELS[model].tolerated(len(offices)), quick)
    scenario = history(scenario, chance, targets)
    is_bare = history is with_leader_changes and chance.happens(3, 4)
    scenario = _healed(scenario, model, targets, offices[0], recover="fewest" if is_bare else "all")
    asked = () if history is with_lost_disk else ("honest-proofs-hold", AUDITED)
    return replace(scenario, expect=(*scenario.expect, *map(_always, asked)))


STEADY: Final = "steady-leader"


def _with_occasions(scenario: Scenario, model: ModelName, targets: FaultTargets, speaker: OfficeId) -> Scenario:
    """Heal the schedule; half of them first get one of the `occasions`."""
    chance = RandomStream(scenario.seed, f"fuzz:{model}:occasions")
    roll, storm_us = chance.below(8), scenario.duration_us
    if roll == 0 and model != "hub":
        return _calm(occasions.with_calm_network(scenario, chance, targets), model, targets, speaker)
    if roll == 1:
        scenario = occasions.with_deaf_office(scenario, chance, targets)
    elif roll == 2:
        scenario = occasions.with_late_replies(scenario, chance, targets)
    elif roll == 3 and MODELS[model].confirms:
        if not any(party.id in _PARTIES for party in scenario.parties):
            scenario = with_contested_right(scenario, chance, storm_us)
        scenario = occasions.with_deposed_leaders(scenario, chance, targets)
    settings = scenario.consensus.settings
    if roll in {2, 3} and isinstance(settings, RaftSettings) and chance.happens(2, 3):
        # Without these guards, elections follow each other and an old leader stays in office.
        unguarded = replace(settings, pre_vote=chance.happens(1, 3), check_quorum=False)
        healed = _healed(scenario, model, targets, speaker, recover="all")
        return replace(healed, consensus=replace(healed.consensus, settings=unguarded))
    healed = _healed(scenario, model, targets, speaker)
    faults = tuple(
        replace(
            one, kind="partition", what=occasions.deafness(OfficeId(one.id[len(OUT_OF_THE_CORE) :]), targets.offices)
        )
        if one.id.startswith(OUT_OF_THE_CORE) and chance.happens(1, 4)
        else one
        for one in healed.faults
    )
    return replace(healed, faults=faults)


def _with_whole_core(scenario: Scenario, quick: Pace, chance: RandomStream) -> Scenario:
    """Where every office recovers, a read must be answered too, and Raft's first leader may claim its office back."""
    consensus = scenario.consensus
    is_calm = any(one.id == STEADY for one in scenario.expect)
    if isinstance(consensus.settings, RaftSettings) and not is_calm and chance.happens(1, 2):
        first = chance.choose(consensus.members)
        settings = replace(consensus.settings, first_leader=first, leader_returns=True)
        # Over bad lines it loses its office again and again, and transfers to it fail.
        lossy = MessageFault(Fraction(chance.between(3, 6), 10), (first,))
        storm_us = scenario.load[0].until_us or scenario.duration_us
        # A storm would soon replace a leader that such a failure has left stuck.
        has_occasion = any(one.id.startswith(("deposed-", "late-")) for one in scenario.faults)
        kept = scenario.faults if chance.happens(1, 2) or has_occasion else ()
        faults = (*kept, fault("first-leader", "lose", lossy, 0, storm_us))
        scenario = replace(scenario, consensus=replace(consensus, settings=settings), faults=faults)
    if not MODELS[consensus.model].confirms:
        return scenario
    asked = Query(RightId("core-settles"), chance.choose(scenario.offices).code, latest=True)
    at_us = next(step.at_us for step in scenario.steps if step.id == "core-goes-on") or 0
    answered = Expectation(
        "core-answers", "outcome", Outcome("core-read", "answered"), "must", "", "", "", 0,
        within_us=GOES_ON * quick.timeout_us,
    )  # fmt: skip
    steps = (*scenario.steps, _step("core-read", "query", asked, at_us))
    return replace(scenario, steps=steps, expect=(*scenario.expect, answered))


def _calm(scenario: Scenario, model: ModelName, targets: FaultTargets, speaker: OfficeId) -> Scenario:
    """Every office recovers, and the leader must stay: throughout, or after a storm once the backlog is gone."""
    healed = _healed(scenario, model, targets, speaker, recover="all")
    has_storm = len(scenario.faults) > 1
    steady = replace(_always(STEADY), after="core-goes-on" if has_storm else None)
    last_us = healed.steps[-1].at_us or 0
    load = replace(scenario.load[0], id="calm", from_us=last_us, until_us=last_us + 10 * targets.pace.timeout_us)
    return replace(healed, consensus=scenario.consensus, load=(*healed.load, load), expect=(*healed.expect, steady))


def _always(guarantee: str) -> Expectation:
    return Expectation(guarantee, "always", Always(guarantee), "must", "", "", "", 0)


def _healed(
    scenario: Scenario,
    model: ModelName,
    fault_targets: FaultTargets,
    speaker: OfficeId,
    *,
    recover: Literal["all", "some", "fewest"] = "some",
) -> Scenario:
    """After the storm the core must make progress while the others stay faulty. Sometimes all heal at the end.

    Where the `fewest` recover, the last offices are down, so that the core needs every one of its offices.
    """
    chance = RandomStream(scenario.seed, f"fuzz:{model}:core")
    healed_us, quick, tuned = scenario.duration_us, fault_targets.pace, scenario.consensus.settings
    # The hub alone orders everything: it is the first office, and always of the core.
    spared = {speaker, fault_targets.offices[0]} if model == "hub" else {speaker}
    others = tuple(office for office in fault_targets.offices if office not in spared)
    if model == "hub":
        # The hub decides alone, but after a crash it needs one peer to confirm its store.
        most = len(fault_targets.offices) - 1 - MODELS[model].restart_quorum(len(fault_targets.offices))
    else:
        most = may_be_away(tuned, model, least_members(scenario))
    away = sorted(chance.sample(others, chance.between(0, min(most, len(others))) if recover == "some" else 0))
    broken = {office: _permanent_fault(chance, office, quick) for office in away}
    if recover == "fewest":
        broken = {office: ("crash", Crash((office,))) for office in others[len(others) - most :]}
    core = tuple(office for office in fault_targets.offices if office not in broken)
    mishaps = [what for _, what in broken.values()]
    # Filed just after the healing, so that the relay message is not lost.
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
        expect.append(_all_agree(within_us))
    if not broken:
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


def _permanent_fault(chance: RandomStream, office: OfficeId, quick: Pace) -> tuple[FaultKind, FaultDetails]:
    """How an office outside the core stays broken."""
    broken: tuple[tuple[FaultKind, FaultDetails], ...] = (
        ("crash", Crash((office,))),
        ("partition", Partition(isolate=(office,))),
        ("pause", Pause((office,))),
        ("slow", Slow((office,), None, plus_us=quick.timeout_us * chance.choose((1, 4, 16)))),
        ("lose", MessageFault(Fraction(chance.between(10, 90), 100), (office,))),
    )
    return chance.choose(broken)


def _filing(name: str, office: OfficeId, at_us: Micros) -> Step:
    act = Register(RightId(name), Kind.DESIGN, office, _OWNER)
    return Step(name, "register", act, at_us, None, "final", "", "", 0)


def _final(step: Step, offices: tuple[OfficeId, ...], within_us: Micros) -> Expectation:
    """Expect this filing to become final at all these offices in time."""
    check = Eventually("entry", offices, step.id)
    return Expectation(f"{step.id}-is-final", "eventually", check, "must", "", "", "", 0, within_us=within_us)


def _all_agree(within_us: Micros) -> Expectation:
    """Expect all offices to reach one ledger in time, with every accepted request."""
    check = Always("registers-agree-after-faults")
    return Expectation("all-agree", "always", check, "must", "", "", "", 0, within_us=within_us)
