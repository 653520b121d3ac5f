"""Select the built-in guarantees that apply to a scenario.

Some need their subject, such as a motion, a key change, a fault that can miss or an act to endorse.
"""

from collections.abc import Collection
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.governance.settings import FIRST_SCHEMA, settings_in
from ipchain.identity.purposes import KeyRole
from ipchain.names import OfficeId
from ipchain.rights import clauses
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import BUILT_IN, Always
from ipchain.scenario.sections.faults import Byzantine, DiskFault, KeyFault, RelayFault
from ipchain.scenario.sections.link_motions import change_of
from ipchain.scenario.sections.steps import NewStore, Propose, Query, Refound, RightAct, RotateKey, UpgradeOffice
from ipchain.scenario.sections.witness import WITNESS_AGREES

ON_DECISIONS: Final = "decisions-follow-from-ballots"

ON_ANSWERS: Final = "one-order"

ON_SIGNATURES: Final = "only-liars-accused"

PROTOCOL_RULES: Final = "protocol-rules"

ON_QUORUMS: Final = "no-final-without-quorum"

ON_REGISTERS: Final = "register-rules"

TRUE_DATES: Final = "true-dates"

ON_STRIKES: Final = "faults-strike"

WITH_RULES: Final = frozenset(("raft", "hotstuff", "pbft", "tendermint"))
"""Models whose protocol rules have a checker."""


ON_KEYS: Final = "keys-end-in-time"


def changes_keys(scenario: Scenario) -> bool:
    """True when a step or a fault changes a key of an office; with a registry, on any ledger."""
    scenario = scenario.whole if scenario.registry else scenario
    return any(isinstance(step.act, RotateKey | NewStore) for step in scenario.steps) or any(
        isinstance(fault.what, KeyFault) for fault in scenario.faults
    )


ON_SCHEMAS: Final = "schema-understood"

ON_ENDORSEMENTS: Final = "endorsed-as-required"

ON_REFOUNDINGS: Final = "refounded-by-clause"


def first_schemas(scenario: Scenario) -> dict[OfficeId, int]:
    """The newest schema that each office with an `upgrade` step reads at first. The others are never late."""
    upgrades = sorted(
        (step.act.version, step.act.at_office) for step in scenario.steps if isinstance(step.act, UpgradeOffice)
    )
    return {office: max(FIRST_SCHEMA, version - 1) for version, office in reversed(upgrades)}


def endorsed_acts(scenario: Scenario) -> frozenset[str]:
    """The acts that may need endorsements at some time. A motion of another ledger counts: this one may follow."""
    changes = filter(None, (settings_in(step.proposed_version) for step in scenario.whole.steps))
    counts = (*scenario.governance.settings.endorse, *(pair for change in changes for pair in change.endorse))
    return frozenset(act for act, count in counts if count > 1)


def refounds(scenario: Scenario) -> bool:
    """True if a step uses the emergency clause."""
    return any(isinstance(step.act, Refound) for step in scenario.steps)


AUDITED: Final = "messages-keep-rules"


def is_audited(scenario: Scenario) -> bool:
    """True if the scenario asks for an audit, and its rules apply: few liars, sound disks, unchanged consensus keys."""
    return (
        any(isinstance(one.check, Always) and one.check.guarantee == AUDITED for one in scenario.expect)
        and is_within_fault_bound(scenario)
        and not any(isinstance(fault.what, DiskFault | KeyFault) for fault in scenario.faults)
        and not any(
            isinstance(step.act, NewStore) or (isinstance(step.act, RotateKey) and step.act.role is KeyRole.CONSENSUS)
            for step in scenario.steps
        )
    )


def byzantine_offices(scenario: Scenario) -> frozenset[OfficeId]:
    """The offices that are Byzantine at some time in the run."""
    return frozenset(fault.what.office for fault in scenario.faults if isinstance(fault.what, Byzantine))


def is_within_fault_bound(scenario: Scenario) -> bool:
    """False if more offices lie than the model tolerates. Guarantees are then reported, but cannot fail the run."""
    consensus = scenario.consensus
    model, liars = MODELS[consensus.model], byzantine_offices(scenario)
    if model.trust == "may lie":
        liars = liars.difference(scenario.governance.constitution.non_validators)

    def power(offices: Collection[OfficeId]) -> int:
        return sum(consensus.power_of(office) for office in scenario.offices if office.code in offices)

    refounded = (step.act.members for step in scenario.steps if isinstance(step.act, Refound))
    groups = ((liars, consensus.members), *((liars.intersection(members), members) for members in refounded))
    return all(
        not power(lying) or (model.trust == "may lie" and power(lying) <= model.tolerated(power(members)))
        for lying, members in groups
    )


def links_promise(scenario: Scenario) -> bool:
    """False if lying relayers have as many keys of one ledger's signers as its link needs, or a motion asks for."""
    faults = [fault.what for fault in scenario.faults]
    stolen = {one.office for one in faults if isinstance(one, KeyFault) and one.event == "stolen"}
    for link in scenario.links:
        lies = [one for one in faults if isinstance(one, RelayFault) and one.link == link.id and one.how == "lying"]
        held = {office for lie in lies for office in (*lie.signers, *stolen)}
        changes = [
            (step.ledger, change)
            for step in scenario.steps
            if isinstance(step.act, Propose) and (change := change_of(step.act.content)) and change.link == link.id
        ]
        for sender in (ledger for ledger in scenario.ledgers if ledger.name in link.between):
            named = [one.notaries for ledger, one in changes if ledger == sender.name and one.notaries]
            asked = [one.signatures for ledger, one in changes if ledger != sender.name and one.signatures]
            for signers in (link.signers_of(sender), *named):
                if len(held.intersection(signers)) >= min((link.needed(sender.consensus.model, len(signers)), *asked)):
                    return False
    return True


def reports_quorums(scenario: Scenario) -> bool:
    """False for a protocol plugin that does not record the quorums that it counts."""
    settings = scenario.consensus.settings
    return not isinstance(settings, PluginSettings) or settings.plugin.description.reports_quorums


def has_short_trace(scenario: Scenario) -> bool:
    """True under `trace: short`, unless its readers would not all take one office's report for another's."""
    is_plain = not (byzantine_offices(scenario) or refounds(scenario) or scenario.plugins or scenario.whole.ledgers)
    return scenario.trace == "short" and is_plain


def built_in_guarantees(scenario: Scenario) -> tuple[str, ...]:
    """Their names in the order of reports; none when the scenario says `built_in: off`."""
    if not scenario.built_in:
        return ()
    idle = set()
    if not scenario.voting and not any(isinstance(step.act, Propose) for step in scenario.steps):
        idle.add(ON_DECISIONS)
    if not any(isinstance(step.act, Query) and step.act.latest for step in scenario.steps):
        idle.add(ON_ANSWERS)
    if not changes_keys(scenario):
        idle.add(ON_KEYS)
    if not MODELS[scenario.consensus.model].message_table.questions:
        idle.add(ON_SIGNATURES)
    if not reports_quorums(scenario):
        idle.add(ON_QUORUMS)
    if scenario.consensus.model not in WITH_RULES:
        idle.add(PROTOCOL_RULES)
    if not any(fault.can_miss or fault.may_target_no_office for fault in scenario.faults):
        idle.add(ON_STRIKES)
    if scenario.witness is None:
        idle.add(WITNESS_AGREES)
    if not scenario.skip_quiet:
        idle.add(TRUE_DATES)
    has_acts = any(isinstance(step.act, RightAct) for step in scenario.steps)
    if not clauses.CHALLENGES.is_in(scenario.law) or not (
        has_acts or any(step.is_deposit for step in scenario.whole.steps)
    ):
        idle.add(ON_REGISTERS)
    subjects = {ON_SCHEMAS: first_schemas, ON_ENDORSEMENTS: endorsed_acts, ON_REFOUNDINGS: refounds}
    idle.update(name for name, subject in subjects.items() if not subject(scenario))
    return tuple(name for name in BUILT_IN if name not in idle)
