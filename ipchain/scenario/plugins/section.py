"""The key `plugins`: names for code of one's own, with its parameters."""

from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from ipchain.plugins.plugin import KINDS, Description, Plugin
from ipchain.scenario.reading.binding import Group, Key, MappingOf, Scalar
from ipchain.scenario.reading.parsed import ParsedMapping, leaves
from ipchain.scenario.yaml.writing import Line, in_braces, quoted

DESCRIPTIONS: Final = "plugins.json"
"""The input of a stored run that has the `Description` of each plugin."""

_MEANINGS: Final = {
    "protocol": "a consensus protocol, for 'consensus'",
    "check": "a guarantee, for 'always' and 'violates'; judged in any case",
    "metric": "a figure, for 'limit' and 'compare'; measured in any case",
    "governance": "who has how many votes, for 'governance'",
    "load": "when requests arrive, for 'model' in 'load'",
    "delay": "how long each message takes, for 'shape' in 'network'",
    "voter": "how an office votes, for 'model' in 'voters'",
    "liar": "a dishonest behaviour, for 'behaviour' in 'byzantine'",
}

PLUGINS: Final = Key(
    "plugins",
    MappingOf(
        Scalar("identifier"),
        Group(
            "plugin",
            (
                *(Key(kind, Scalar("code"), _MEANINGS[kind]) for kind in KINDS),
                Key("with", MappingOf(Scalar("identifier"), Scalar("text")), "its parameters", default="its own"),
            ),
            exclusive=(KINDS,),
        ),
    ),
    "names for code of your own; a file runs only with --allow-code",
    default="none",
)


def plugins_of(top: ParsedMapping) -> tuple[Plugin, ...]:
    """The plugins of a file that `naming` has resolved."""
    return tuple(leaf.plugin for leaf in leaves(top.block("plugins") or ParsedMapping(top.spot)) if leaf.plugin)


def plugin_lines(plugins: Iterable[Plugin]) -> Iterator[Line]:
    """The section as lines of a scenario file; none without plugins."""
    for number, one in enumerate(plugins):
        if not number:
            yield Line("plugins:")
        texts: dict[str, str] = {one.kind: quoted(one.reference, in_flow=True)}
        if one.written:
            texts["with"] = in_braces({key: quoted(text, in_flow=True) for key, text in one.written})
        yield Line(f"  {one.name}: {in_braces(texts)}", remark=one.description.version)


def descriptions_file(plugins: Iterable[Plugin]) -> bytes:
    """The content of `DESCRIPTIONS`."""
    return msgspec.json.encode({one.name: one.description for one in plugins}) + b"\n"


def read_descriptions(raw: bytes) -> dict[str, Description]:
    """The inverse of `descriptions_file`; empty for anything else."""
    try:
        return msgspec.json.decode(raw, type=dict[str, Description])
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError):
        return {}
