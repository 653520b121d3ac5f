"""Today's name for each word that the releases up to 0.8.0 stored under another."""

import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.vocabulary import to_id
from ipchain.problems import ScenarioError
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.stored import load_stored
from ipchain.scenario.model import Scenario
from ipchain.scenario.own_names import map_written_names
from ipchain.scenario.reading.migration import repair_stored_text
from ipchain.scenario.reading.translation import translate_override, translate_setting
from ipchain.scenario.sections.guarantee_words import GUARANTEE_DESCRIPTIONS

METRICS: Final = {
    "time_to_final": "commit_latency",
    "time_to_everywhere": "replication_latency",
    "time_to_reply": "response_time",
    "office_lag": "replication_lag",
    "final_entries": "committed_entries",
    "messages_per_final": "messages_per_entry",
    "bytes_per_final": "payload_bytes_per_entry",
    "wire_bytes_per_final": "wire_bytes_per_entry",
    "messages_per_decision": "messages_per_block",
    "bytes_per_decision": "payload_bytes_per_block",
    "wire_bytes_per_decision": "wire_bytes_per_block",
    "busy_share": "cpu_utilisation",
    "catch_up_time": "import_time",
    "refused_share": "refusal_rate",
    "weakest_link": "lowest_pass_rate",
}
INVARIANTS: Final = {
    "same-ledger": "agreement",
    "nothing-lost": "durability",
    "one-order": "linearizability",
    "registers-agree-after-faults": "liveness",
    "signed-by-its-office": "authenticity",
    "no-final-without-quorum": "commit-quorum",
    "one-leader": "election-safety",
    "only-liars-accused": "no-false-accusation",
    "faults-strike": "fault-coverage",
    "keys-end-in-time": "key-revocation",
    "true-dates": "no-backdating",
    "taken-once": "at-most-once",
}
_FAULT_KINDS: Final = {
    "lose": "loss",
    "slow": "latency",
    "garble": "corrupt",
    "insist": "retry_storm",
    "skew": "clock_skew",
}
_SENTENCE_KEYS: Final = {
    "observed:eventually.same_ledger": "observed:eventually.converged",
    "observed:ranks_from": "observed:priority_date",
    "final": "committed",
    "deal.final": "deal.committed",
    "ends-final": "ends-committed",
    "old-answer": "stale-read",
    "final-without-quorum": "commit-without-quorum",
    **INVARIANTS,
    **METRICS,
}

_WORD: Final = re.compile(r"[\w-]+", re.ASCII)
_CLASS_NAME: Final = re.compile(r"(?<![\w=])[A-Z]\w+", re.ASCII)
_METRIC_NAME: Final = re.compile(r"(?P<metric>[\w-]*)(?P<statistic>\.\w+)?(?P<filters>.*)", re.DOTALL)


@dataclass(frozen=True)
class Names:
    """Renames the words of one stored folder, whose author may have used any of them for something else.

    `expectations` and `plugins` map the author's names to today's, which differ only by the prefix of `own_names`.
    """

    expectations: Mapping[str, str]
    plugins: Mapping[str, str]
    has_protocol_plugin: bool = False

    def rename_check(self, check_id: str) -> str:
        """Rename a reference to a check. If an expectation and an invariant had the same id, it meant the former."""
        return self.expectations.get(check_id) or INVARIANTS.get(check_id, check_id)

    def rename_invariant(self, name: str) -> str:
        """Rename a built-in invariant, or a plugin's check."""
        return self.plugins.get(name) or INVARIANTS.get(name, name)

    def rename_invariants_in_text(self, text: str) -> str:
        """Rename the invariants in a generated sentence. Before 0.5.0, some had their ids."""
        return _WORD.sub(lambda word: word[0] if word[0] in self.expectations else rename_built_in(word[0]), text)

    def rename_metric(self, text: str) -> str:
        """Rename a metric, as in `time_to_final.p95 of assign`. Its statistic may be a kind of message."""
        match = _METRIC_NAME.match(text)
        assert match is not None
        metric = self.plugins.get(match["metric"]) or METRICS.get(match["metric"], match["metric"])
        return metric + self.rename_messages(match["statistic"] or "") + match["filters"]

    def rename_override(self, override: str) -> str:
        """Rename the keys and keywords of a `--set`. A keyword stays if its new name could be a plugin's."""
        return translate_setting(override) if self.plugins else translate_override(override)

    def rename_messages(self, text: str) -> str:
        """Rename the kinds of message in a text that has no words of the author. A plugin may have any such kind."""
        return text if self.has_protocol_plugin else _CLASS_NAME.sub(lambda kind: to_id("message", kind[0]), text)


class _StoredCheck(Struct):
    id: str
    built_in: bool


class StoredChecks(Struct):
    """The checks in the summary of a run or a comparison."""

    checks: tuple[_StoredCheck, ...] = ()


def has_old_names(version: str) -> bool:
    """Return whether the folders of this release need the migration. The first release is 0.1.0."""
    return re.match(r"0\.[1-8]\.", version) is not None


def find_names(
    summary: StoredChecks, plugin_names: Collection[str], read_scenario_text: Callable[[], ScenarioText]
) -> Names:
    """Find the author's names in a stored folder. Its scenario is loaded only if one of them may get a prefix."""
    ids = [check.id for check in summary.checks if not check.built_in]
    may_have_prefix = plugin_names or not GUARANTEE_DESCRIPTIONS.keys().isdisjoint(ids)
    cells = (
        _load_cells(replace(read_scenario_text(), allow_large=True, reads_holdings=False)) if may_have_prefix else ()
    )

    plugins = [plugin for cell in cells for plugin in cell.plugins]
    new_names = map_written_names(
        plugin_names, {plugin.name for plugin in plugins if plugin.kind in {"check", "metric"}}
    )
    return Names(
        map_written_names(ids, {expectation.id for cell in cells for expectation in cell.expect}),
        {name: new_name for name, new_name in new_names.items() if new_name != name},
        has_protocol_plugin=any(plugin.kind == "protocol" for plugin in plugins),
    )


def _load_cells(text: ScenarioText) -> tuple[Scenario, ...]:
    """Load the cells of a stored scenario. Empty if it is invalid, which whoever needs it will report."""
    with suppress(ScenarioError):
        return load_all_cells(load_stored(text), allow_large=True)
    with suppress(ScenarioError):
        return load_all_cells(load_stored(replace(text, source=repair_stored_text(text.source))), allow_large=True)
    return ()


def rename_built_in(invariant: str) -> str:
    """Rename a built-in invariant."""
    return INVARIANTS.get(invariant, invariant)


def rename_fault_kind(kind: str) -> str:
    """Rename the kind of a fault."""
    return _FAULT_KINDS.get(kind, kind)


def rename_check_kind(kind: str) -> str:
    """Rename the kind of a check or a question."""
    return "priority_date" if kind == "ranks_from" else kind


def rename_rule_key(key: str) -> str:
    """Rename a key of a voting rule."""
    return "participation_quorum" if key == "present" else key


def rename_setting(text: str) -> str:
    """Rename a setting where the id of a step or a fault may stand too."""
    return translate_setting(text) if text.startswith(("consensus.", "governance.", "ledgers.")) else text


def rename_outcome(outcome: str) -> str:
    """Rename the outcome of a step or an entry. A reason may follow it."""
    return re.sub(r"^final\b", "committed", outcome)


def rename_sentence_key(key: str) -> str:
    """Rename a key of the language files. Most that changed begin with an invariant, as `same-ledger.fork` does."""
    prefix, dot, rest = key.partition(".")
    return _SENTENCE_KEYS.get(key) or _SENTENCE_KEYS.get(prefix, prefix) + dot + rest
