"""Background load: Poisson arrivals at each office, each from its own random stream.

The load is open-loop. Each arrival is scheduled from the due time of the previous one, so every world gets the same
requests, even if it runs late.
"""

from collections.abc import Callable

from ipchain.names import SECOND, Micros, OfficeId, PartyId, RightId
from ipchain.office.state import Request
from ipchain.random_streams import RandomStream
from ipchain.rights.actions import Action
from ipchain.rights.actions import Register as RegisterAction
from ipchain.scenario.steps import Load
from ipchain.scenario_driver.distributions import UNIT, exponential
from ipchain.scenario_driver.host import DriverHost
from ipchain.trace import Requested

Submit = Callable[[Micros, OfficeId, str, Request], None]
"""Gives a request to an office under a reference."""


def plan_load(world: DriverHost, load: Load, submit: Submit) -> None:
    """Plan the first filing at each of its offices; every filing plans the next."""
    rate = load.rate / len(load.at_offices) if load.shared else load.rate
    mean_us = int(SECOND / rate)
    for office in load.at_offices:
        stream = RandomStream(world.scenario.seed, f"load:{load.id}:{office}")
        _plan_arrival(world, load, submit, office, mean_us, stream, 1, load.from_us)


def _plan_arrival(
    world: DriverHost,
    load: Load,
    submit: Submit,
    office: OfficeId,
    mean_us: Micros,
    stream: RandomStream,
    count: int,
    since: Micros,
) -> None:
    due = since + mean_us * exponential()[stream.take16(1)[0]] // UNIT
    if due >= load.until_us:
        return

    def arrive(now: Micros) -> None:
        reference = f"{load.id}/{office}/{count}"
        right = f"{load.id}-{office}-{count}"
        world.record(now, Requested(reference, False, office, "register", right, due))
        submit(now, office, reference, _filing(load, right, office))
        _plan_arrival(world, load, submit, office, mean_us, stream, count + 1, due)

    world.at(due, arrive)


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
