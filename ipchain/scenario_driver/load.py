"""Background load: a load model gives the arrivals at each office, each from its own random stream.

A model sees no clock, so every world gets the same requests, even if it runs late. Only `clients` close the loop.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from fractions import Fraction
from functools import partial
from itertools import count, groupby, islice
from numbers import Integral
from typing import Final

from msgspec import Struct

from ipchain.interop.packets import Send
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.office.state import Request
from ipchain.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.random_streams import RandomStream
from ipchain.rights.actions import VERB_OF, Action
from ipchain.rights.legal_profile import Term
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.ledgers import link_between
from ipchain.scenario.sections.load_shape import Renewals
from ipchain.scenario.sections.steps import Load
from ipchain.scenario_driver.client_lines import ClientLines
from ipchain.scenario_driver.distributions import UNIT, exponential_at
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.load_acts import Acts, padded
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.structs import replaceable
from ipchain.trace import CalendarJumped, Requested

Submit = Callable[[Micros, OfficeId, str, Request], None]
"""Gives a request to an office under a reference."""

Waiting = dict[str, Callable[[Micros], None]]
"""What to call when the request of this reference has been executed at its office."""


@replaceable
class LoadContext(Struct, frozen=True):
    """What a load model knows: one entry of `load` at one office. `rate` is per second at this office."""

    id: str
    office: OfficeId
    kind: str
    rate: Fraction
    from_us: Micros
    until_us: Micros
    random: RandomStream


@replaceable
class Arrival(Struct, frozen=True):
    """A request and when it is due. Without an action it is a new filing, or an act of the load's mix."""

    at_us: Micros
    action: Action | None = None


LoadModel = Callable[[LoadContext], Iterable[Micros | Arrival]]
"""Gives the arrivals in order of time. It may be endless: the first one from `until_us` on ends it."""


def poisson(load: LoadContext) -> Iterator[Micros]:
    """Independent arrivals at the load's rate."""
    due, mean_us = load.from_us, int(SECOND / load.rate)
    while True:
        due += _pause_us(mean_us, load.random)
        yield due


def evenly_spaced(load: LoadContext) -> Iterator[Micros]:
    """Equal pauses, after a first one of random length."""
    pause_us = SECOND / load.rate
    first = Fraction(load.random.one16(), UNIT)
    return (load.from_us + int((first + number) * pause_us) for number in count())


LOAD_MODELS: Final[Mapping[str, LoadModel]] = {"poisson": poisson, "evenly-spaced": evenly_spaced}

_OVER: Final = object()
_SPARE_REQUESTS: Final = 10_000


def plan_dates(world: DriverHost, load: Load, calendar: RunCalendar) -> None:
    """Move the calendar forward to each day of a replayed table, just before that day's first act."""

    def reach(day: date, now: Micros) -> None:
        if (days := (day - calendar.legal_date(now)).days) > 0:
            calendar.jump(Term(days=days))
            world.record(now, CalendarJumped(load.id, day.isoformat()))

    replay_us = load.replay_us
    for day, acts in groupby(load.acts, key=lambda act: act.day):
        world.at(load.from_us + int(next(acts).place * replay_us), partial(reach, day))


def plan_load(
    world: DriverHost, load: Load, submit: Submit, waiting: Waiting, lines: ClientLines | None = None
) -> None:
    """Plan the first requests at each of its offices; every request plans the next."""
    share = Fraction(1, len(load.at_offices) if load.shared else 1)
    plugin = None if load.model in LOAD_MODELS else world.scenario.plugin(load.model)
    model = plugin.code() if plugin else LOAD_MODELS[load.model]
    server = world.scenario.offices[0].code if world.scenario.is_lone else None
    acts, replay_us = Acts(load, server, _links_to(world.scenario, load)), load.replay_us
    replayed: dict[OfficeId, list[Arrival]] = {}
    for act in load.acts:
        action = acts.made(act.verb, act.office, act.right, act.party)
        replayed.setdefault(act.office, []).append(Arrival(load.from_us + int(act.place * replay_us), action))
    for office in load.at_offices:
        stream = RandomStream(world.scenario.seed, f"load:{load.id}:{office}")
        source = _Source(world, load, submit, office, server or office, acts, waiting, lines)
        if load.clients:
            for _ in range(load.clients):
                source.close_loop(load.from_us, int(load.clients * SECOND / (load.rate * share)), stream)
        elif load.replay:
            source.open_loop(iter(replayed.get(office, ())))
        elif load.renewals:
            source.open_loop(_renewed(load, load.renewals, office, acts))
        elif load.changes:
            source.open_loop(_changing(load, share, stream))
        else:
            context = LoadContext(
                load.id, office, load.kind.value, load.rate * share, load.from_us, load.until_us, stream
            )
            arrivals = _arrivals(load.model, model, context)
            source.open_loop(arrivals if plugin else _drawn_ahead(arrivals))


def _links_to(scenario: Scenario, load: Load) -> dict[OfficeId, str]:
    """The link to each office of the load's `to` that this ledger can reach; empty for one of its own."""
    whole = scenario.whole
    links = {
        office: link.id
        for ledger in whole.ledgers
        if (link := link_between(whole.links, scenario.ledger, ledger.name))
        for office in ledger.offices
    } | {office.code: "" for office in scenario.offices}
    return {office: links[office] for office in load.to if office in links}


def _renewed(load: Load, renewals: Renewals, office: OfficeId, acts: Acts) -> Iterator[Arrival]:
    """The office's share of the filings, and then of their renewals. The offices take turns."""
    offices = len(load.at_offices)
    pause_us = SECOND / (load.rate * (1 if load.shared else offices))
    for verb, start_us in (("register", load.from_us), ("renew", renewals.from_us)):
        for number in range(load.at_offices.index(office), renewals.count, offices):
            action = acts.made(verb, office, f"{load.id}-{office}-{number // offices + 1}", "")
            yield Arrival(start_us + int(number * pause_us), action)


def _changing(load: Load, share: Fraction, stream: RandomStream) -> Iterator[Arrival]:
    """Poisson arrivals at a changing rate: drawn at the highest rate of each phase, and thinned."""
    for start_us, end_us, first, last in load.phases():
        due, peak = start_us, max(first, last)
        mean_us = int(SECOND / (peak * share))
        while (due := due + _pause_us(mean_us, stream)) < end_us:
            rate = first + (last - first) * Fraction(due - start_us, end_us - start_us)
            if first == last or stream.one16() < UNIT * rate / peak:
                yield Arrival(due)


def _drawn_ahead(arrivals: Iterator[Arrival]) -> Iterator[Arrival]:
    """The same arrivals. Drawing some in a row takes half the time of drawing each between other work."""
    while some := list(islice(arrivals, 32)):
        yield from some


def _pause_us(mean_us: Micros, stream: RandomStream) -> Micros:
    return mean_us * exponential_at(stream.one16()) // UNIT


def _arrivals(name: str, model: LoadModel, load: LoadContext) -> Iterator[Arrival]:
    """The model's arrivals before the end of the load. Raises PluginError."""
    given = call_plugin(name, model, load)
    if not isinstance(given, Iterable):
        raise make_plugin_error(name, "a load yields times or arrivals", model)
    rest, source = iter(given), given if hasattr(given, "gi_frame") else model
    # The limits on size rest on the stated rate.
    last_us, left = load.from_us, _SPARE_REQUESTS + int(10 * load.rate * (load.until_us - load.from_us) / SECOND)
    while (one := call_plugin(name, next, rest, _OVER)) is not _OVER:
        at_us, action = (one.at_us, one.action) if isinstance(one, Arrival) else (one, None)
        if not isinstance(at_us, (int, Integral)) or (action is not None and type(action) not in VERB_OF):
            raise make_plugin_error(
                name, f"{one!r} is neither whole microseconds nor an Arrival with an action", source
            )
        if int(at_us) < last_us:
            raise make_plugin_error(
                name, f"arrivals come in order from `from_us` on, and {at_us} is before {last_us}", source
            )
        last_us, left = int(at_us), left - 1
        if last_us >= load.until_us:
            return
        if left < 0:
            raise make_plugin_error(name, "it gives more than ten times the requests that 'rate' says", source)
        yield Arrival(last_us, action)


class _Source:
    """Submits the requests of one load from one office. `server` takes them: that office, or the lone server."""

    def __init__(
        self,
        world: DriverHost,
        load: Load,
        submit: Submit,
        office: OfficeId,
        server: OfficeId,
        acts: Acts,
        waiting: Waiting,
        lines: ClientLines | None,
    ) -> None:
        self._server = server
        self._waiting = waiting
        self._lines = lines
        self._world = world
        self._load = load
        self._submit = submit
        self._office = office
        self._acts = acts
        self._stream = RandomStream(world.scenario.seed, f"load-mix:{load.id}:{office}")
        self._count = 0

    def open_loop(self, arrivals: Iterator[Arrival]) -> None:
        """Plan the next arrival, which plans the one after it."""
        arrival = next(arrivals, None)
        if arrival is None:
            return

        def arrive(now: Micros) -> None:
            self._request(now, self._next_reference(), arrival)
            self.open_loop(arrivals)

        self._world.at(arrival.at_us, arrive)

    def close_loop(self, since: Micros, think_us: Micros, stream: RandomStream) -> None:
        """Plan one client's next request after a pause. Its reply plans the one after it."""
        due = since + _pause_us(think_us, stream)

        def arrive(now: Micros) -> None:
            reference = self._next_reference()
            self._waiting[reference] = lambda then: self.close_loop(then, think_us, stream)
            self._request(now, reference, Arrival(due))

        if due < self._load.until_us:
            self._world.at(due, arrive)

    def _next_reference(self) -> str:
        self._count += 1
        return f"{self._load.id}/{self._office}/{self._count}"

    def _request(self, now: Micros, reference: str, arrival: Arrival) -> None:
        action = arrival.action or self._acts.drawn(self._office, self._count, self._stream)
        verb, right = "send" if isinstance(action, Send) else VERB_OF[type(action)], getattr(action, "right", "")
        self._world.record(now, Requested(reference, False, self._server, verb, right, arrival.at_us))
        lines, home, server = self._lines, self._office, self._server
        request = padded(action, self._load.size_bytes)
        if lines is None:
            self._submit(now, server, reference, request)
            return
        self._waiting[reference] = partial(lines.reply, home, server, reference, self._waiting.get(reference))
        lines.request(now, home, server, request, lambda sent, then: self._submit(then, server, reference, sent))
