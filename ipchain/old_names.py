"""Module paths of the releases, for programs written against them and for what they pickled.

    from ipchain.runtime.node.caller import calling    # today: ipchain.node.control_client.connect

A finder makes each old path an alias of the module of today, so that assigning through it works too.
It gives no warning, because a program that treats warnings as errors must keep working too.
"""

import sys
from collections.abc import Mapping, Sequence
from functools import partial
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import MappingProxyType, ModuleType
from typing import Final

_REGROUPED: Final = {
    ("scenario", "scenario.reading"): "binding corrections figures overrides parsed reader repair scalars",
    ("scenario", "scenario.sections"): (
        "answers comparison consensus costs expectations faults following governance identities law_expectations "
        "ledgers link_motions load_shape metric_words network steps top_level"
    ),
    (
        "scenario",
        "scenario.data",
    ): "dated_acts delay_table distances law_editions office_count office_law offices standards",
    ("scenario", "scenario.checking"): "advice limits placement references registry_rules times",
    ("scenario", "scenario.completing"): "captions display_names guarantees lone_server replayed_loads requirements",
    ("scenario", "scenario.describing"): "explain fit_forecast json_schema lexicon reference vote_forecast writer",
    ("scenario_driver", "scenario"): "partitions",
    ("experiment", "report.answers"): "figures replays standard_questions suspects",
    ("report", "sentences"): "moments visible_text",
    ("experiment", "simulator.facts"): "imported joined_law overload run_facts run_law run_registers stalls",
    ("experiment", "simulator.comparisons"): "comparison comparison_run estimates finished_runs swept tally workers",
    ("checkers", "analysis.checkers.consensus"): (
        "accusations audits counted_votes hotstuff_rules lost_votes pbft_rules raft_rules safety steady_leader "
        "tendermint_rules voters"
    ),
    (
        "checkers",
        "analysis.checkers.ledger",
    ): "ended_keys ledgers linearizability liveness one_order signatures true_dates witness",
    ("checkers", "analysis.checkers.governance"): "ballot_recount each_ledger held_blocks refounding settings",
    ("checkers", "analysis.checkers.cross_ledger"): "following identities links one_title same_record several_ledgers",
    ("checkers", "analysis.checkers.expectations"): "at_end decision eventually law_expectations limit outcome power",
}
"""The modules that moved under their own name, by their old and their new package."""

_OF_LAW: Final = (
    *("arrivals", "due_dates", "duties", "legal_days", "licences", "lifecycle", "office_facts", "proceedings", "title"),
    *(f"register_rules.{name}" for name in ("deposits", "effects", "payments", "record", "refusals", "shown")),
)
"""The modules of `ipchain.checkers` that are now in its `second_reading`."""

MOVED: Final = MappingProxyType(
    {
        **{
            f"ipchain.{old_package}.{name}": (f"ipchain.{new_package}.{name}", {})
            for (old_package, new_package), names in _REGROUPED.items()
            for name in names.split()
        },
        **{
            f"ipchain.checkers.{name}": (f"ipchain.analysis.checkers.second_reading.{name.split('.')[-1]}", {})
            for name in _OF_LAW
        },
        "ipchain.names": ("ipchain.foundation.names", {}),
        "ipchain.encoding": ("ipchain.foundation.encoding", {}),
        "ipchain.random_streams": ("ipchain.foundation.random_streams", {}),
        "ipchain.run_clock": ("ipchain.foundation.run_clock", {}),
        "ipchain.voting_days": ("ipchain.foundation.voting_days", {}),
        "ipchain.portable_math": ("ipchain.foundation.portable_math", {}),
        "ipchain.suggestions": ("ipchain.foundation.suggestions", {}),
        "ipchain.structs": ("ipchain.foundation.structs", {}),
        "ipchain.text_files": ("ipchain.foundation.text_files", {}),
        "ipchain.spelling": ("ipchain.foundation.spelling", {}),
        "ipchain.vocabulary": ("ipchain.foundation.vocabulary", {}),
        "ipchain.trace": ("ipchain.foundation.trace", {}),
        "ipchain.plugins": ("ipchain.foundation.plugins", {}),
        "ipchain.audit": ("ipchain.consensus.audit", {}),
        "ipchain.register_files": ("ipchain.rights.register_files", {}),
        "ipchain.adversary": ("ipchain.office.adversary", {}),
        "ipchain.recovery": ("ipchain.office.recovery", {}),
        "ipchain.scenario_driver": ("ipchain.scenario.driver", {}),
        "ipchain.checkers": ("ipchain.analysis.checkers", {}),
        "ipchain.metrics": ("ipchain.analysis.metrics", {}),
        "ipchain.diagram": ("ipchain.analysis.diagram", {}),
        "ipchain.experiment": ("ipchain.simulator", {}),
        "ipchain.simulation": ("ipchain.simulator.virtual", {}),
        "ipchain.live": ("ipchain.simulator.live", {}),
        "ipchain.ecosystem": ("ipchain.simulator.linked_ledgers", {}),
        "ipchain.answers": ("ipchain.report.answers", {}),
        "ipchain.experiment.advice": ("ipchain.tools.advice", {}),
        "ipchain.scenario.needs": ("ipchain.tools.advice.needs", {}),
        "ipchain.report.advice": ("ipchain.tools.advice.report", {}),
        "ipchain.report.comparison.advised": ("ipchain.tools.advice.conclusion", {}),
        "ipchain.experiment.advice.advice": ("ipchain.tools.advice.model", {}),
        "ipchain.node.local_network.gateway_tokens": ("ipchain.tools.gateway.tokens", {}),
        "ipchain.scenario.plugins.reference": ("ipchain.tools.search.protocol_plugins", {}),
        "ipchain.api.advice": ("ipchain.tools.advice.api", {}),
        "ipchain.cli.advise": ("ipchain.tools.advice.command", {}),
        "ipchain.report.findings": ("ipchain.tools.findings", {}),
        "ipchain.cli.findings": ("ipchain.tools.findings.command", {}),
        "ipchain.cli.harmonisation": ("ipchain.tools.findings.harmonisation.command", {}),
        "ipchain.experiment.validation": ("ipchain.tools.validation", {}),
        "ipchain.report.validation": ("ipchain.tools.validation.report", {}),
        "ipchain.cli.validate": ("ipchain.tools.validation.command", {}),
        "ipchain.report.archive": ("ipchain.tools.archive", {}),
        "ipchain.cli.archive": ("ipchain.tools.archive.command", {}),
        "ipchain.cli.reproduce": ("ipchain.tools.archive.reproduce", {}),
        "ipchain.search": ("ipchain.tools.search", {}),
        "ipchain.cli.fuzz": ("ipchain.tools.search.fuzz.command", {}),
        "ipchain.cli.shrink": ("ipchain.tools.search.shrinking.command", {}),
        "ipchain.cli.explore": ("ipchain.tools.search.exploration.command", {}),
        "ipchain.gateway": ("ipchain.tools.gateway", {}),
        "ipchain.cli.gateway": ("ipchain.tools.gateway.command", {}),
        "ipchain.workbench": ("ipchain.tools.workbench", {}),
        "ipchain.child_processes": ("ipchain.foundation.child_processes", {}),
        "ipchain.choices": ("ipchain.foundation.choices", {}),
        "ipchain.folder_search": ("ipchain.foundation.folder_search", {}),
        "ipchain.user_files": ("ipchain.foundation.user_files", {}),
        "ipchain.cli.advise_command": ("ipchain.tools.advice.arguments", {}),
        "ipchain.cli.findings_command": ("ipchain.tools.findings.arguments", {}),
        "ipchain.cli.fuzz_command": ("ipchain.tools.search.fuzz.arguments", {}),
        "ipchain.cli.fuzz_options": ("ipchain.tools.search.fuzz.options", {}),
        "ipchain.cli.shrink_command": ("ipchain.tools.search.shrinking.arguments", {}),
        "ipchain.cli.tokens": ("ipchain.tools.gateway.tokens_command", {}),
        "ipchain.experiment.split": ("ipchain.analysis.metrics.forks", {}),
        "ipchain.experiment.facts.split": ("ipchain.analysis.metrics.forks", {}),
        "ipchain.report.answer": ("ipchain.report.answers", {}),
        "ipchain.experiment.fuzz": ("ipchain.tools.search.fuzz", {}),
        "ipchain.experiment.shrinking": ("ipchain.tools.search.shrinking", {}),
        "ipchain.exploration": ("ipchain.tools.search.exploration", {}),
        "ipchain.checkers.register_rules.guarantee": ("ipchain.analysis.checkers.second_reading.register_rules", {}),
        "ipchain.scenario.holdings.section": ("ipchain.scenario.sections.holdings", {}),
        "ipchain.scenario.holdings.reading": ("ipchain.rights.register_files.reading", {}),
        "ipchain.scenario.holdings.records": ("ipchain.rights.register_files.records", {}),
        "ipchain.scenario.yaml.problems": ("ipchain.problems", {}),
        "ipchain.checkers.sentences": ("ipchain.sentences.first_release", {"Sentence": "observed"}),
        "ipchain.report.dossier.entry": ("ipchain.report.data.entry", {}),
        "ipchain.report.dossier.power": ("ipchain.report.data.power", {}),
        "ipchain.report.dossier.rights": ("ipchain.report.data.rights", {}),
        "ipchain.report.dossier.said": ("ipchain.sentences.first_release", {"Said": "said"}),
        "ipchain.rights.profile": ("ipchain.rights.legal_profile", {}),
        "ipchain.experiment.fuzz.hunting": ("ipchain.tools.search.fuzz.campaign", {"hunt": "find_violations"}),
        "ipchain.experiment.shrinking.shrunk": ("ipchain.tools.search.shrinking.shrink", {}),
        "ipchain.office.confided": (
            "ipchain.office.confidential_request",
            {"Confided": "ConfidentialRequest", "confided": "confidential_request"},
        ),
        "ipchain.experiment.finished": ("ipchain.simulator.comparisons.finished_runs", {}),
        "ipchain.identity.contents": ("ipchain.identity.confidential", {}),
        "ipchain.interop.proof": ("ipchain.interop.certificate", {}),
        "ipchain.office.disclosed": ("ipchain.office.disclosure", {"Disclosed": "Disclosure"}),
        "ipchain.measure.metric": ("ipchain.analysis.metrics.metric", {}),
        "ipchain.runtime.broker.address": ("ipchain.node.broker.address", {}),
        "ipchain.runtime.broker.credentials": ("ipchain.node.broker.address", {}),
        "ipchain.runtime.broker.plan": ("ipchain.node.broker.plan", {}),
        "ipchain.runtime.broker.process": ("ipchain.node.broker.process", {}),
        "ipchain.runtime.broker.program": ("ipchain.node.broker.program", {}),
        "ipchain.runtime.broker.refusals": ("ipchain.node.broker.errors", {}),
        "ipchain.runtime.broker.running": ("ipchain.node.broker.server", {}),
        "ipchain.runtime.clock": ("ipchain.node.clock", {}),
        "ipchain.runtime.keys": ("ipchain.node.keys", {}),
        "ipchain.runtime.node.caller": (
            "ipchain.node.control_client",
            {"Caller": "ControlClient", "Declined": "RequestRefused", "calling": "connect"},
        ),
        "ipchain.runtime.node.words": (
            "ipchain.node.control_messages",
            {"Standing": "NodeStatus", "TakenIn": "RequestAccepted"},
        ),
        "ipchain.scenario.acts": ("ipchain.scenario.sections.steps", {}),
        "ipchain.scenario.comparing": ("ipchain.scenario.sections.comparison", {"Comparing": "ComparisonPlan"}),
        "ipchain.scenario.law_checks": ("ipchain.scenario.sections.law_expectations", {}),
        "ipchain.scenario.mishaps": (
            "ipchain.scenario.sections.faults",
            {
                "Dishonesty": "Byzantine",
                "Disturb": "MessageFault",
                "KeyTrouble": "KeyFault",
                "Role": "TargetRole",
                "SickDisk": "DiskFault",
            },
        ),
        "ipchain.scenario.problems": ("ipchain.problems", {"Spot": "Position"}),
        "ipchain.staging.stage": (
            "ipchain.office.queries",
            {
                "CertificateShown": "CertificateCheck",
                "CertificateWanted": "CertificateQuery",
                "ContentsShown": "ContentsCheck",
                "ContentsWanted": "ContentsQuery",
                "RightWanted": "RightQuery",
            },
        ),
        "ipchain.study.comparison": ("ipchain.api.comparison", {}),
        "ipchain.study.frame": ("ipchain.api.table", {}),
        "ipchain.study.governance": ("ipchain.api.governance", {}),
        "ipchain.study.ledger": ("ipchain.api.ledger", {}),
        "ipchain.study.markup": ("ipchain.api.notebook_html", {}),
        "ipchain.study.metrics": ("ipchain.api.metrics", {}),
        "ipchain.study.mistakes": ("ipchain.api.errors", {}),
        "ipchain.study.moment": ("ipchain.api.moment", {}),
        "ipchain.study.on_disk": ("ipchain.api.stored_runs", {}),
        "ipchain.study.page": ("ipchain.api.result", {}),
        "ipchain.study.play": ("ipchain.api.play", {}),
        "ipchain.study.result": ("ipchain.api.result", {}),
        "ipchain.study.right": ("ipchain.api.right", {}),
        "ipchain.study.scenario": ("ipchain.api.scenario", {}),
        "ipchain.study.scorecard": ("ipchain.api.result", {}),
        "ipchain.study.told": ("ipchain.api.result", {}),
        "ipchain.study.weighed": ("ipchain.api.comparison_tables", {}),
    }
)
"""The old path of a module, its new path, and the names in it that changed. A package takes its modules along."""

SPLIT_OFF: Final = MappingProxyType(
    {
        "ipchain.checkers.title": ("ipchain.analysis.checkers.entries", {}),
        "ipchain.checkers.due_dates": ("ipchain.analysis.checkers.second_reading.dates", {}),
        "ipchain.staging.stage": (
            "ipchain.scenario.driver.host",
            {"Answered": "OnAnswer", "Stage": "DriverHost", "Taken": "OnAccepted"},
        ),
    }
)
"""Like `MOVED`, for the second part of a module that was split."""

_PATHS: Final = {old.rsplit(".", cut)[0] for old in MOVED for cut in range(old.count("."))}
"""The old modules and the packages above them."""


class OldNames(MetaPathFinder, Loader):
    """Finds the modules of `MOVED` and the packages that they were in."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        """Claim an old path, unless a module of today has it."""
        if name not in MOVED and _find_new_path(name) is not None:
            return ModuleSpec(name, self)
        if name not in _PATHS:
            return None
        # An upgraded checkout keeps the folders of old packages for their `__pycache__`; those have no origin.
        today = None if name in MOVED else PathFinder.find_spec(name, path)
        return None if today and today.origin else ModuleSpec(name, self, is_package=True)

    def exec_module(self, module: ModuleType) -> None:
        """Make the old path an alias of the new module, or a proxy where names changed or the module was split."""
        old_path = module.__name__
        new_path = _find_new_path(old_path)
        if new_path is None:
            offer_old_modules(old_path)
        elif old_path in SPLIT_OFF or (old_path in MOVED and MOVED[old_path][1]):
            module.__class__ = _Proxy
        else:
            # The import system returns whatever is in `sys.modules` once the loader is done.
            sys.modules[old_path] = import_module(new_path)


class _Proxy(ModuleType):
    """An old module that reads, assigns and deletes each name in the module where it now is."""

    def __getattr__(self, name: str) -> object:
        if name == "__all__":
            return [public for public in dir(self) if not public.startswith("_")]
        return getattr(*self._locate(name))

    def __setattr__(self, name: str, value: object) -> None:
        if name.startswith("__"):
            super().__setattr__(name, value)
        else:
            setattr(*self._locate(name), value)

    def __delattr__(self, name: str) -> None:
        # `mock.patch` deletes a name that is not in `vars`, and then assigns the original again.
        module, current_name = self._locate(name)
        delattr(module, current_name)
        vars(self).setdefault("__deleted__", {})[name] = module, current_name

    def __dir__(self) -> list[str]:
        return sorted({name for module, renamed in self._list_targets() for name in (*dir(module), *renamed)})

    def _list_targets(self) -> list[tuple[ModuleType, Mapping[str, str]]]:
        entries = (table[self.__name__] for table in (MOVED, SPLIT_OFF) if self.__name__ in table)
        return [(import_module(path), renamed) for path, renamed in entries]

    def _locate(self, name: str) -> tuple[ModuleType, str]:
        """Return the module that has the name now, and what it is called there. A new name goes to the first."""
        targets = self._list_targets()
        for module, renamed in targets:
            if name in renamed or hasattr(module, name):
                return module, renamed.get(name, name)
        deleted: dict[str, tuple[ModuleType, str]] = vars(self).get("__deleted__", {})
        return deleted.get(name, (targets[0][0], name))


def _find_new_path(old_path: str) -> str | None:
    """Return today's path of a module that moved, by itself or with its package; else None."""
    if old_path in MOVED:
        return MOVED[old_path][0]
    package, _, name = old_path.rpartition(".")
    new_package = _find_new_path(package) if package else None
    if new_package and hasattr(import_module(new_package), "__path__") and find_spec(f"{new_package}.{name}"):
        return f"{new_package}.{name}"
    return None


def offer_old_modules(package: str) -> None:
    """Make the old modules of a package its attributes, imported when first used. Its `__init__` calls this."""
    vars(sys.modules[package])["__getattr__"] = partial(old_module, package)


def old_module(package: str, name: str) -> ModuleType:
    """Import the module that a release had under this name in the package. Raises AttributeError."""
    former_paths = (old for old in sorted(_PATHS) if _find_new_path(old) == package)
    for parent in (package, *former_paths):
        if f"{parent}.{name}" in _PATHS:
            return import_module(f"{parent}.{name}")
    raise AttributeError(f"module '{package}' has no attribute '{name}'")


def install() -> None:
    """Register the finder of old module paths with Python's import system."""
    sys.meta_path.insert(0, OldNames())
