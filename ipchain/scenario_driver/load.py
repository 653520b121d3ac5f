"""Background load: a load model gives the arrivals at each office, each from its own random stream.

The load is open-loop. A model sees no clock, so every world gets the same requests, even if it runs late.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction
from numbers import Integral
from typing import Final

from ipchain.names import SECOND, Micros, OfficeId, PartyId, RightId
from ipchain.office.state import Request
from ipchain.plugins.mistakes import called, misbehaved
from ipchain.random_streams import RandomStream
from ipchain.rights.actions import VERB_OF, Action
from ipchain.rights.actions import Register as RegisterAction
from ipchain.scenario.steps import Load
from ipchain.scenario_driver.distributions import UNIT, exponential
from ipchain.scenario_driver.host import DriverHost
from ipchain.trace import Requested

Submit = Callable[[Micros, OfficeId, str, Request], None]
"""Gives a request to an office under a reference."""


@dataclass(frozen=True, slots=True)
class LoadContext:
    """What a load model knows: one entry of `load` at one office. `rate` is per second at this office."""

    id: str
    office: OfficeId
    kind: str
    rate: Fraction
    from_us: Micros
    until_us: Micros
    random: RandomStream


@dataclass(frozen=True, slots=True)
class Arrival:
    """A request and when it is due. Without an action it is a new filing of the load's kind."""

    at_us: Micros
    action: Action | None = None


LoadModel = Callable[[LoadContext], Iterable[Micros | Arrival]]
"""Gives the arrivals in order of time. It may be endless: the first one from `until_us` on ends it."""


def poisson(load: LoadContext) -> Iterator[Micros]:
    """Independent arrivals at the load's rate."""
    due, mean_us = load.from_us, int(SECOND / load.rate)
    while True:
        due += mean_us * exponential()[load.random.take16(1)[0]] // UNIT
        yield due


LOAD_MODELS: Final[Mapping[str, LoadModel]] = {"poisson": poisson}

_OVER: Final = object()
_SPARE_REQUESTS: Final = 10_000


def plan_load(world: DriverHost, load: Load, submit: Submit) -> None:
    """Plan the first request at each of its offices; every request plans the next."""
    rate = load.rate / len(load.at_offices) if load.shared else load.rate
    plugin = None if load.model in LOAD_MODELS else world.scenario.plugin(load.model)
    model = plugin.code() if plugin else LOAD_MODELS[load.model]
    for office in load.at_offices:
        stream = RandomStream(world.scenario.seed, f"load:{load.id}:{office}")
        context = LoadContext(load.id, office, load.kind.value, rate, load.from_us, load.until_us, stream)
        _plan_arrival(world, load, submit, office, _arrivals(load.model, model, context), 1)


def _arrivals(name: str, model: LoadModel, load: LoadContext) -> Iterator[Arrival]:
    """The model's arrivals before the end of the load. Raises PluginError."""
    given = called(name, model, load)
    if not isinstance(given, Iterable):
        raise misbehaved(name, "a load yields times or arrivals", model)
    rest, source = iter(given), given if hasattr(given, "gi_frame") else model
    # The limits on size rest on the stated rate.
    last_us, left = load.from_us, _SPARE_REQUESTS + int(10 * load.rate * (load.until_us - load.from_us) / SECOND)
    while (one := called(name, next, rest, _OVER)) is not _OVER:
        at_us, action = (one.at_us, one.action) if isinstance(one, Arrival) else (one, None)
        if not isinstance(at_us, Integral) or (action is not None and type(action) not in VERB_OF):
            raise misbehaved(name, f"{one!r} is neither whole microseconds nor an Arrival with an action", source)
        if int(at_us) < last_us:
            raise misbehaved(name, f"arrivals come in order from `from_us` on, and {at_us} is before {last_us}", source)
        last_us, left = int(at_us), left - 1
        if last_us >= load.until_us:
            return
        if left < 0:
            raise misbehaved(name, "it gives more than ten times the requests that 'rate' says", source)
        yield Arrival(last_us, action)


def _plan_arrival(
    world: DriverHost, load: Load, submit: Submit, office: OfficeId, arrivals: Iterator[Arrival], count: int
) -> None:
    arrival = next(arrivals, None)
    if arrival is None:
        return

    def arrive(now: Micros) -> None:
        reference = f"{load.id}/{office}/{count}"
        action = arrival.action or _filing(load, f"{load.id}-{office}-{count}", office)
        verb, right = VERB_OF[type(action)], getattr(action, "right", "")
        world.record(now, Requested(reference, False, office, verb, right, arrival.at_us))
        submit(now, office, reference, action)
        _plan_arrival(world, load, submit, office, arrivals, count + 1)

    world.at(arrival.at_us, arrive)


def _filing(load: Load, right: str, office: OfficeId) -> Action:
    return RegisterAction(
        right=RightId(right),
        kind=load.kind.value,
        owner=PartyId(f"applicant-{office}"),
        words="",
        nice_classes=(),
        ipc=(),
        number="",
        documents=(),
        priority_of=RightId(""),
    )
