"""The keys under `network`, the profiles in `nodes/networks/`, and the delay of each pair of offices.

A profile gives the defaults. A pair's delay comes from the first of these: its link, a table of measurements, the
profile's fixed delay, the distance between the cities.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import cache
from itertools import permutations
from typing import Final, Literal, cast

from msgspec import Struct

from ipchain.errors import UsageError
from ipchain.names import Micros, OfficeId
from ipchain.plugins.plugin import Plugin
from ipchain.problems import InvalidValue, Problem, ScenarioError, truncate
from ipchain.scenario.data.delay_table import Samples, read_delays, read_samples
from ipchain.scenario.data.distances import one_way_delay_us
from ipchain.scenario.data.offices import OfficeProfile
from ipchain.scenario.files import shipped
from ipchain.scenario.reading.binding import (
    Context,
    Group,
    Key,
    ListOf,
    OneOf,
    Scalar,
    build,
    read_fields,
    with_defaults,
    write_fields,
)
from ipchain.scenario.reading.figures import format_duration, share_text
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport
from ipchain.scenario.yaml.forms import Form, Parse, Value, form, not_listed
from ipchain.scenario.yaml.tree import read_tree
from ipchain.scenario.yaml.values import duration, free_text, share, speed
from ipchain.scenario.yaml.writing import Line, in_braces
from ipchain.structs import replaceable


@replaceable
class Jitter(Struct, frozen=True):
    """The spread of a delay, as a share of it or in microseconds.

    Shape `normal` uses it as standard deviation and never goes below a tenth of the delay. `uniform` draws from delay
    +- jitter. `exponential` adds a draw with the jitter as its mean.
    """

    share: Fraction = Fraction(0)
    absolute_us: Micros = 0


Shape = Literal["normal", "uniform", "exponential", "measured"]


@replaceable
class Link(Struct, frozen=True):
    """One pair of offices that differs from the profile. One way only when `one_way`: from first to second."""

    first: OfficeId
    second: OfficeId
    delay_us: Micros | None = None
    jitter: Jitter | None = None
    loss: Fraction | None = None
    bandwidth_bps: int | None = None
    one_way: bool = False


@replaceable
class Network(Struct, frozen=True):
    """The network model. `topology` is `mesh` (all pairs) or `links` (only the listed links).

    `delay_us` None derives delays from distance. `bandwidth_bps` limits each directed link and `uplink_bps` all links
    of a sender; None means no limit. `disk_us` is the time of a durable write, `handling_us` a fixed overhead per
    message, and `processing_us` the time for which a message occupies its receiver.
    """

    profile: str
    topology: Literal["mesh", "links"]
    delay_us: Micros | None
    jitter: Jitter
    shape: Shape
    loss: Fraction
    duplicate: Fraction
    bandwidth_bps: int | None
    disk_us: Micros
    handling_us: Micros = 0
    uplink_bps: int | None = None
    processing_us: Micros = 0
    links: tuple[Link, ...] = ()
    delays_us: Mapping[tuple[OfficeId, OfficeId], Micros] = {}
    delays_file: str = ""
    delay_model: Plugin | None = None
    """The plugin that `shape` names."""
    samples: Mapping[tuple[OfficeId, OfficeId], Samples] = {}
    """For the shape `measured`. `delays_us` then has their medians."""

    def samples_of(self, sender: OfficeId, receiver: OfficeId) -> Samples | None:
        """The measurements of this direction, else of the other."""
        return self.samples.get((sender, receiver)) or self.samples.get((receiver, sender))

    def loss_of(self, sender: OfficeId, receiver: OfficeId) -> Fraction:
        """The general loss together with the measured one."""
        samples = self.samples_of(sender, receiver)
        return self.loss if samples is None else 1 - (1 - self.loss) * (1 - samples.loss)


Pair = tuple[OfficeId, OfficeId]
Topology = Literal["mesh", "links"]

BY_DISTANCE: Final = "by distance"
BY_TABLE: Final = "by table"
NO_LIMIT: Final = "no limit"

_KEYS: Final = (
    "name", "about", "topology", "delay", "jitter", "shape", "loss", "duplicate", "bandwidth", "disk",
)  # fmt: skip
_MEASURED: Final = "measured"
_TOPOLOGIES: Final[Mapping[str, Topology]] = {"mesh": "mesh", "links": "links"}
_SHAPES: Final[Mapping[str, Shape]] = {"normal": "normal", "uniform": "uniform", "exponential": "exponential"}


@cache
def known_networks() -> Mapping[str, str]:
    """The network profiles by name, with one line about each; sorted by name."""
    folder = shipped("nodes") / "networks"
    names = sorted(file.name.removesuffix(".yaml") for file in folder.iterdir() if file.name.endswith(".yaml"))
    return {name: _file(name)[1] for name in names}


@cache
def load_network(profile: str) -> Network:
    """The defaults of a profile. Raises UsageError for a profile that no shipped file has."""
    if profile not in known_networks():
        known = ", ".join(known_networks())
        raise UsageError(f"there is no network profile '{truncate(profile)}'; there are {known}")
    return _file(profile)[0]


def delays_between(offices: Sequence[OfficeProfile], network: Network) -> Mapping[Pair, Micros]:
    """One-way delay in microseconds for every ordered pair of two different offices, whether or not a link exists.

    Raises UsageError where delays come from a table that does not have a pair.
    """
    stated: dict[Pair, Micros] = {}
    for link in network.links:
        if link.delay_us is not None:
            stated[link.first, link.second] = link.delay_us
            if not link.one_way:
                stated[link.second, link.first] = link.delay_us
    delays: dict[Pair, Micros] = {}
    for sender, receiver in permutations(offices, 2):
        pair = (sender.code, receiver.code)
        delays[pair] = stated[pair] if pair in stated else _delay_us(sender, receiver, network)
    return delays


def without_table(offices: Sequence[OfficeProfile], network: Network) -> Network:
    """The same network with its measured delays as one-way links, so that it needs no file of delays."""
    if not network.delays_us:
        return network
    stated = {(link.first, link.second): link for link in network.links}
    stated |= {(link.second, link.first): link for link in network.links if not link.one_way}
    links = tuple(
        replace(stated.get(pair, Link(*pair)), first=pair[0], second=pair[1], delay_us=delay_us, one_way=True)
        for pair, delay_us in delays_between(offices, network).items()
        if network.topology == "mesh" or pair in stated
    )
    if network.samples:
        links = tuple(_like_samples(one, network) for one in links)
        network = replace(network, shape="uniform", samples={})
    return replace(network, profile="geographic", links=links, delays_us={}, delays_file="")


def _like_samples(link: Link, network: Network) -> Link:
    """The link with the measured loss, and with an even spread that has the same distance between its quartiles."""
    samples = network.samples_of(link.first, link.second)
    assert samples is not None, link
    delays_us = samples.delays_us
    spread_us = delays_us[3 * len(delays_us) // 4] - delays_us[len(delays_us) // 4]
    loss = Fraction(round(network.loss_of(link.first, link.second) * 10_000), 10_000)
    return replace(
        link, jitter=link.jitter or Jitter(absolute_us=spread_us), loss=loss if link.loss is None else link.loss
    )


def _delay_us(sender: OfficeProfile, receiver: OfficeProfile, network: Network) -> Micros:
    if network.delays_us or network.profile == _MEASURED:
        there, back = (sender.code, receiver.code), (receiver.code, sender.code)
        measured = network.delays_us.get(there) or network.delays_us.get(back)
        if measured is None:
            raise UsageError(f"the table of delays has no line for {sender.code} and {receiver.code}")
        return measured
    if network.delay_us is not None:
        return network.delay_us
    return one_way_delay_us(
        sender.latitude_udeg, sender.longitude_udeg, receiver.latitude_udeg, receiver.longitude_udeg
    )


@cache
def _file(profile: str) -> tuple[Network, str]:
    raw = (shipped("nodes") / "networks" / f"{profile}.yaml").read_bytes()
    return read_network(raw, f"nodes/networks/{profile}.yaml")


def read_network(raw: bytes, name: str) -> tuple[Network, str]:
    """The profile that a file describes, and its line `about`. Raises ScenarioError with all mistakes."""
    problems: list[Problem] = []
    file = form(read_tree(raw, name), "a network file", _KEYS, problems)
    read = _network(file) if file else None
    if problems or read is None:
        raise ScenarioError(problems)
    return read


def _network(file: Form) -> tuple[Network, str] | None:
    name = file.value("name", free_text)
    about = file.value("about", free_text)
    topology: Topology | None = _stated(file, "topology", _word_of(_TOPOLOGIES))
    delay = _stated(file, "delay", _delay)
    jitter = _stated(file, "jitter", _jitter)
    shape: Shape | None = _stated(file, "shape", _word_of(_SHAPES))
    loss = _stated(file, "loss", share)
    duplicate = _stated(file, "duplicate", share)
    bandwidth = _stated(file, "bandwidth", _bandwidth)
    disk_us = _stated(file, "disk", duration)
    if name is None or about is None or topology is None or delay is None or jitter is None or shape is None:
        return None
    if loss is None or duplicate is None or bandwidth is None or disk_us is None:
        return None
    network = Network(
        profile=name,
        topology=topology,
        delay_us=delay.us,
        jitter=jitter,
        shape=shape,
        loss=loss,
        duplicate=duplicate,
        bandwidth_bps=bandwidth.bps,
        disk_us=disk_us,
    )
    return network, about


def _stated(file: Form, key: str, parse: Parse[Value]) -> Value | None:
    """A value with its source, which can be the word "illustrative"."""
    group = file.part(key, ("value", "source"))
    if group is None:
        return None
    group.value("source", free_text)
    return group.value("value", parse)


class _Delay(Struct, frozen=True):
    us: Micros | None


class _Bandwidth(Struct, frozen=True):
    bps: int | None


def _delay(text: str) -> _Delay | InvalidValue:
    if text in {BY_DISTANCE, BY_TABLE}:
        return _Delay(None)
    read = duration(text)
    return read if isinstance(read, InvalidValue) else _Delay(read)


def _bandwidth(text: str) -> _Bandwidth | InvalidValue:
    if text == NO_LIMIT:
        return _Bandwidth(None)
    read = speed(text)
    return read if isinstance(read, InvalidValue) else _Bandwidth(read)


def _jitter(text: str) -> Jitter | InvalidValue:
    if "%" in text or "/" in text:
        part = share(text)
        return part if isinstance(part, InvalidValue) else Jitter(share=part)
    absolute = duration(text)
    return absolute if isinstance(absolute, InvalidValue) else Jitter(absolute_us=absolute)


def _word_of(words: Mapping[str, Value]) -> Parse[Value]:
    def parse(text: str) -> Value | InvalidValue:
        return words[text] if text in words else not_listed(text, tuple(words))

    return parse


def link_key(key: str, meaning: str) -> Key:
    """A key whose value is the two ends of a link."""
    return Key(
        key,
        ListOf(Scalar("office"), least=2),
        meaning,
        read=lambda row, context: _two_offices(row, key, context.report),
    )


def _two_offices(items: ParsedList, what: str, report: ProblemReport) -> tuple[OfficeId, OfficeId] | None:
    """The two ends of a line, which differ."""
    ends = [item for item in items.items if isinstance(item, Leaf)]
    if len(items.items) != 2 or len(ends) != 2:
        report.add("E206", items.spot, f"'{what}' is two offices", "write '[EM, AU]', and once more for another pair")
        return None
    if ends[0].text == ends[1].text:
        report.add("E409", ends[1].spot, f"a line from {ends[0].text} to itself", "name two different offices")
        return None
    return OfficeId(ends[0].text), OfficeId(ends[1].text)


def _read_jitter(leaf: Leaf, _context: Context) -> Jitter:
    return Jitter(absolute_us=leaf.value) if isinstance(leaf.value, int) else Jitter(cast("Fraction", leaf.value))


def _write_jitter(jitter: Jitter) -> str:
    return format_duration(jitter.absolute_us) if jitter.absolute_us else share_text(jitter.share)


_DELAY: Final = Key("delay", Scalar("duration"), "how long a message takes, one way")
_JITTER: Final = Key("jitter", Scalar("spread"), "how much delays vary", read=_read_jitter, write=_write_jitter)
_LOSS: Final = Key("loss", Scalar("share"), "the share of messages that is lost")
_BANDWIDTH: Final = Key(
    "bandwidth", Scalar("speed"), "how much a line carries", default="no limit", attribute="bandwidth_bps"
)
_LINK: Final = Group(
    "link",
    with_defaults(
        Link,
        replace(link_key("between", "the two offices"), required=True, attribute=("first", "second")),
        _DELAY,
        _JITTER,
        _LOSS,
        _BANDWIDTH,
        Key("one_way", Scalar("yes-no"), "only from the first to the second", always=True),
    ),
    value=Link,
)

SHAPE_WORDS: Final = OneOf(
    "shape",
    {
        "normal": "a bell curve",
        "uniform": "all equally likely",
        "exponential": "mostly short, sometimes long",
        "measured": "drawn from each pair's rows in 'delays'",
    },
    takes_plugins=True,
)

NETWORK: Final = Group(
    "network",
    (
        Key(
            "profile",
            OneOf(
                "network profile",
                {
                    "geographic": "delays from the distances between the offices' cities",
                    "lan": "all offices in one building",
                    "ideal": "fixed short delays, no loss",
                    "measured": "delays from a table, see 'delays'",
                },
            ),
            "where delays come from",
            default="geographic",
        ),
        Key(
            "delays",
            Scalar("path"),
            "for 'measured': a CSV file beside this one: from,to,one_way_ms",
            attribute="delays_file",
        ),
        Key(
            "topology",
            OneOf("topology", {"mesh": "every pair has a line", "links": "only the pairs in 'links' have a line"}),
            "which lines exist",
            default="mesh",
        ),
        _DELAY,
        _JITTER,
        Key(
            "shape",
            SHAPE_WORDS,
            "how the variation is spread",
            default="the profile's",
        ),
        _LOSS,
        Key("duplicate", Scalar("share"), "the share of messages that arrives twice"),
        _BANDWIDTH,
        Key("disk", Scalar("duration"), "how long a record takes to become durable"),
        Key(
            "handling",
            Scalar("duration"),
            "a fixed overhead per message, see 'ipchain calibrate'",
            default="0 s",
        ),
        Key(
            "uplink",
            Scalar("speed"),
            "how much an office can send over all its lines together",
            default="no limit",
            attribute="uplink_bps",
        ),
        Key(
            "processing",
            Scalar("duration"),
            "how long each message occupies its receiver",
            default="0 s",
        ),
        Key("links", ListOf(_LINK), "pairs that differ from the profile", default="none", attribute=()),
    ),
)


Fetch = Callable[[Leaf], bytes | None]
"""Reads a file that a scenario names, below the scenario's own folder; or reports why it cannot."""


def parse_network_settings(top: ParsedMapping, fetch: Fetch, context: Context) -> Network:
    """The profile with the file's changes. `fetch` reads the table of measured delays."""
    block = top.block("network") or ParsedMapping(top.position_of("network"))
    profile = block.get("profile", str) or "geographic"
    samples: dict[Pair, Samples] = {}
    network = replace(
        load_network(profile),
        **read_fields(NETWORK.fields, block, context),
        links=_links(block, context),
        delay_model=shape.plugin if (shape := block.leaf("shape")) else None,
        delays_us=_measured(block, profile, context.offices, fetch, context.report, samples),
        samples=samples,
    )
    if network.shape == _MEASURED and (profile != _MEASURED or network.topology != "mesh"):
        said = "the shape 'measured' needs a table with every pair"
        context.report.add("E209", block.position_of("shape"), said, "write 'profile: measured' and 'topology: mesh'")
    if network.topology == "links" and "links" not in block.key_positions:
        context.report.add(
            "E209", block.position_of("topology"), "this network has no line at all", "write 'links: [...]'"
        )
    return network


def _links(block: ParsedMapping, context: Context) -> tuple[Link, ...]:
    links: dict[Pair, Link] = {}
    for item in block.blocks("links"):
        if link := build(_LINK, item, context):
            pairs = [(link.first, link.second), (link.second, link.first)][: 1 if link.one_way else 2]
            if twice := next((pair for pair in pairs if pair in links), None):
                said = f"the line from {twice[0]} to {twice[1]} stands twice"
                context.report.add("E408", item.position_of("between"), said, "take one of the two away")
            links |= dict.fromkeys(pairs, link)
    return tuple(dict.fromkeys(links.values()))


def _measured(
    block: ParsedMapping,
    profile: str,
    offices: tuple[OfficeId, ...],
    fetch: Fetch,
    report: ProblemReport,
    samples: dict[Pair, Samples],
) -> Mapping[Pair, Micros]:
    """The delays of the table. For the shape `measured`, it also fills `samples`."""
    leaf = block.leaf("delays")
    if profile != _MEASURED:
        if leaf is not None:
            said = f"'delays' have no meaning under '{profile}'"
            report.add("E209", block.key_positions["delays"], said, "write 'profile: measured'")
        return {}
    if leaf is None:
        if "delays" not in block.key_positions:
            said = "'measured' needs the key 'delays': a CSV file beside this one"
            report.add("E203", block.position_of("profile"), said, "write 'delays: delays.csv'")
        return {}
    raw = fetch(leaf)
    if raw is None:
        return {}
    try:
        is_sampled = block.get("shape", str) == _MEASURED
        samples |= read_samples(raw, leaf.text) if is_sampled else {}
        delays = {pair: one.median_us for pair, one in samples.items()} if is_sampled else read_delays(raw, leaf.text)
    except ScenarioError as error:
        report.problems.extend(error.problems)
        return {}
    for at, first in enumerate(offices):
        for second in offices[at + 1 :]:
            if (first, second) not in delays and (second, first) not in delays:
                report.add("E409", leaf.spot, f"'{leaf.text}' has no line for {first} and {second}", "add the line")
                return delays
    return delays


def network_lines(network: Network, origin_of: Callable[[str], str]) -> Iterator[Line]:
    """The network with all its defaults. `origin_of` gives the remark for a path."""
    texts = write_fields(NETWORK.fields, network)
    yield Line("network:")
    yield Line(f"  profile: {texts.pop('profile')}", "network.profile")
    for key, text in texts.items():
        origin = origin_of(f"network.{key}")
        yield Line(f"  {key}: {text}", remark=f"profile {network.profile}" if origin.startswith("default") else origin)
    if network.links:
        yield Line("  links:", "network.links")
    for link in network.links:
        yield Line(f"    - {in_braces(write_fields(_LINK.fields, link))}")
