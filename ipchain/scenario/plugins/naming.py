"""Find the plugins that a scenario's tree names, and mark each place with its `Plugin`.

    consensus: my_protocol.py:PrimaryBackup

is short for a name under `plugins` and that name under `consensus`. If `PrimaryBackup` is taken, the name is
`my_protocol-PrimaryBackup`. An installed entry point is short in the same way. A check under `plugins` that no
expectation names is added to `expect`.

Not here: reading and running the files (`loading`).
"""

import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from ipchain.adversary.catalogue import DECEITS
from ipchain.plugins.plugin import INSTALLED, KINDS, Kind, Plugin, installed, register
from ipchain.problems import Position, has_errors
from ipchain.scenario.files import ScenarioSource
from ipchain.scenario.plugins.section import PLUGINS
from ipchain.scenario.reading.binding import TRIAL
from ipchain.scenario.reading.corrections import same_word
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, PluginNode, ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX, Reader
from ipchain.scenario.reading.scalars import code_reference
from ipchain.scenario.sections.consensus import MODEL_WORDS
from ipchain.scenario.sections.expectations import ANY_GUARANTEE
from ipchain.scenario.sections.governance import GOVERNANCE_WORDS
from ipchain.scenario.sections.metric_words import ANY_METRIC, OPEN_TO_PLUGINS
from ipchain.scenario.sections.network import SHAPE_WORDS
from ipchain.scenario.sections.steps import LOAD_WORDS
from ipchain.scenario.sections.top_level import TOP
from ipchain.scenario.sections.voters import VOTER_WORDS
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode

_ANY: Final = "*"
_PLACES: Final[Mapping[Kind, tuple[str, ...]]] = {
    "protocol": ("consensus", "consensus.model", "ledgers.*.consensus", "ledgers.*.consensus.model"),
    "governance": ("governance", "governance.model", "ledgers.*.governance", "ledgers.*.governance.model"),
    "check": ("expect.*.always", "expect.*.violates"),
    "metric": ("expect.*.limit.metric", "compare.metrics.*"),
    "load": ("load.*.model",),
    "delay": ("network.shape",),
    "voter": ("voters.model", "voters.blocs.*.model", "voters.offices.*.model"),
    "liar": ("faults.*.byzantine.behaviour", "faults.*.byzantine.behaviour.*"),
}
"""Where each kind may stand; also in the variants of these keys."""

BUILT_IN: Final[Mapping[Kind, Collection[str]]] = {
    "protocol": MODEL_WORDS.words,
    "governance": GOVERNANCE_WORDS.words,
    "check": ANY_GUARANTEE,
    "metric": ANY_METRIC.keys() - OPEN_TO_PLUGINS,
    "load": LOAD_WORDS.words,
    "delay": SHAPE_WORDS.words,
    "liar": DECEITS,
    "voter": VOTER_WORDS.words,
}


def with_plugins(tree: MapNode, found: ScenarioSource, report: ProblemReport) -> MapNode | None:
    """The tree with its plugins marked and listed under `plugins`; None if one cannot be loaded."""
    before = len(report.problems)
    names = _Names(found, report)
    if (section := tree.entry("plugins")) is not None:
        names.declare_all(Reader(report, TOP).value(section.value, PLUGINS.shape, "plugins", section.key.spot))
    for kind, places in _PLACES.items():
        for place in places:
            key, *below = place.split(".")
            for path in ([key, *below], ["variants", key, _ANY, *below], ["variants", TRIAL, _ANY, key, *below]):
                changed = _changed(tree, path, names.marker(kind))
                assert isinstance(changed, MapNode)
                tree = changed
    if has_errors(report.problems[before:]) or names.has_failed:
        return None
    register(tuple(node.plugin for node in names.declared.values()))
    if not names.declared:
        return tree
    for name, node in names.declared.items():
        if node.plugin.kind == "check" and name not in names.used:
            tree = _with_check(tree, node)
    if (asked := tree.get("ask")) is not None:
        tree = _with(tree, "ask", with_known_plugins(asked, [node.plugin for node in names.declared.values()]))
    listed = {name: _group(node.spot, {node.plugin.kind: node}) for name, node in names.declared.items()}
    return _with(tree, "plugins", _group(tree.spot, listed))


def with_known_plugins(question: Node, plugins: Collection[Plugin]) -> Node:
    """Mark these plugins where a question names them. It cannot bring one, which would change the run."""
    for kind, word, slot in (("check", "always", "guarantee"), ("metric", "metric", "name")):
        known = {text: one for one in plugins if one.kind == kind for text in (one.reference, one.name)}
        for path in ([word], [word, slot], [_ANY, word], [_ANY, word, slot]):
            question = _changed(question, path, partial(_as_plugin, known))
    return question


def _as_plugin(known: Mapping[str, Plugin], node: ScalarNode) -> ScalarNode:
    plugin = known.get(node.text)
    return node if plugin is None else PluginNode(node.spot, plugin.name, plugin=plugin)


class _Names:
    """The plugins of one file by name, each at the place that declares it."""

    def __init__(self, found: ScenarioSource, report: ProblemReport) -> None:
        self._found = found
        self._report = report
        self._failed: set[str] = set()
        self.declared: dict[str, PluginNode] = {}
        self.used: set[str] = set()

    @property
    def has_failed(self) -> bool:
        return bool(self._failed)

    def declare_all(self, section: object) -> None:
        for name, block in section.fields.items() if isinstance(section, ParsedMapping) else ():
            assert isinstance(block, ParsedMapping)
            kind = next((kind for kind in KINDS if kind in block.key_positions), None)
            if kind is None:
                said = f"'{name}' does not say what it is: {', '.join(KINDS)}"
                self._report.add("E203", block.spot, said, "write it like '{check: checks.py:my_check}'")
            elif (leaf := block.leaf(kind)) is not None:
                given = (block.block("with") or ParsedMapping(block.spot)).fields
                written = tuple((key, one.text) for key, one in given.items() if isinstance(one, Leaf))
                self._declare(Plugin(kind, name, str(leaf.value), written=written), leaf.spot)

    def marker(self, kind: Kind) -> Callable[[ScalarNode], ScalarNode]:
        return lambda node: self._marked(node, kind)

    def _marked(self, node: ScalarNode, kind: Kind) -> ScalarNode:
        # Only a metric has a statistic behind its name.
        found = re.fullmatch(r"(.*?)(\.\w+)?" if kind == "metric" else "(.*)()", node.text.strip(), re.DOTALL)
        assert found is not None
        text, stat = found[1], (found[2] or "").replace(".p50", ".median")
        if text in BUILT_IN[kind]:
            return node
        name = text.rpartition(":")[2]
        if ":" in text or ".py" in node.text:
            reference = code_reference(text if ":" in text else node.text)
            if not isinstance(reference, str):
                self._report.add_invalid(reference, node.spot)
                return node
            known = self.declared.get(name)
            if same_word(name, BUILT_IN[kind]) or (known is not None and known.plugin.reference != reference):
                name = "-".join(re.findall(r"[A-Za-z0-9_]+", reference.replace(".py:", ":")))[-64:].lstrip(
                    "-_0123456789"
                )
            self._declare(Plugin(kind, name, reference), node.spot)
        elif name not in self.declared and name not in self._failed and name in installed(kind):
            self._declare(Plugin(kind, name, INSTALLED + name), node.spot)
        if name not in self.declared:
            return node
        plugin = self.declared[name].plugin
        if plugin.kind != kind:
            self._report.add("E121", node.spot, f"'{name}' is a {plugin.kind} plugin, and a {kind} belongs here")
        self.used.add(name)
        return PluginNode(node.spot, name + stat, plugin=plugin)

    def _declare(self, wanted: Plugin, spot: Position) -> None:
        from ipchain.scenario.plugins.loading import loaded  # noqa: PLC0415 - few scenarios need it

        name, known = wanted.name, self.declared.get(wanted.name)
        if name in self._failed or (known is not None and known.plugin.reference == wanted.reference):
            return
        plugin = None
        if known is not None or same_word(name, BUILT_IN[wanted.kind]) or not name[0].isalpha():
            taken = f"stands for {known.plugin.reference}" if known else "is reserved"
            note = f"give it another under 'plugins': my-name: {{{wanted.kind}: {wanted.reference}}}"
            self._report.add("E121", spot, f"the name '{name}' {taken}", note)
        else:
            plugin = loaded(wanted, spot, self._found, self._report)
        if plugin is None:
            self._failed.add(name)
        else:
            self.declared[name] = PluginNode(spot, name, plugin=plugin)


def _changed(node: Node, path: list[str], change: Callable[[ScalarNode], ScalarNode]) -> Node:
    """The node with every single value at this path changed."""
    if not path:
        return change(node) if isinstance(node, ScalarNode) else node
    first, *rest = path
    if isinstance(node, ListNode) and first == _ANY:
        return replace(node, items=tuple(_changed(item, rest, change) for item in node.items))
    if not isinstance(node, MapNode) or (first != _ANY and node.entry(first) is None):
        return node
    return MapNode(
        node.spot,
        tuple(
            Entry(one.key, _changed(one.value, rest, change))
            if first in {_ANY, one.key.text} and not one.key.text.startswith(NOTE_PREFIX)
            else one
            for one in node.entries
        ),
    )


def _with_check(tree: MapNode, check: PluginNode) -> MapNode:
    """The tree with an expectation for this check, also in every variant of `expect`."""
    spot = check.spot
    entry = _group(spot, {"id": ScalarNode(spot, check.text.replace("_", "-")), "always": check})

    def longer(expect: Node | None) -> Node:
        expect = expect or ListNode(spot, ())
        return replace(expect, items=(*expect.items, entry)) if isinstance(expect, ListNode) else expect

    variants = tree.get("variants")
    if isinstance(variants, MapNode) and isinstance(trials := variants.get(TRIAL), MapNode):
        for one in trials.entries:
            if isinstance(one.value, MapNode) and (own := one.value.get("expect")) is not None:
                trials = _with(trials, one.key.text, _with(one.value, "expect", longer(own)))
        variants = _with(variants, TRIAL, trials)
        tree = _with(tree, "variants", variants)
    varied = variants.get("expect") if isinstance(variants, MapNode) else None
    if isinstance(variants, MapNode) and isinstance(varied, MapNode):
        each = MapNode(varied.spot, tuple(Entry(one.key, longer(one.value)) for one in varied.entries))
        return _with(tree, "variants", _with(variants, "expect", each))
    return _with(tree, "expect", longer(tree.get("expect")))


def _group(spot: Position, values: Mapping[str, Node]) -> MapNode:
    return MapNode(spot, tuple(Entry(ScalarNode(value.spot, key), value) for key, value in values.items()))


def _with(group: MapNode, key: str, value: Node) -> MapNode:
    old = group.entry(key)
    others = (one for one in group.entries if one is not old)
    return MapNode(group.spot, (*others, Entry(old.key if old else ScalarNode(value.spot, key), value)))
