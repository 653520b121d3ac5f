"""Plays a scenario with Ed25519 signatures, and takes certificates out of it.

The keys are those at the end of the run. So a certificate whose signer has since left, or changed its key, is no longer
confirmed, as with the step `verify`.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import NamedTuple, cast

from ipchain.errors import UsageError
from ipchain.experiment.transports import worlds_for
from ipchain.interop.certificate_file import CertificateFile
from ipchain.interop.consortium_keys import ConsortiumKeys
from ipchain.names import Micros, OfficeId, RightId
from ipchain.office.office import Office
from ipchain.plugins.plugin import ending_children, prepare
from ipchain.problems import truncate
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Certify
from ipchain.scenario_driver.known_keys import keys_known_to
from ipchain.scenario_driver.office_keys import simulated_network
from ipchain.scenario_driver.random_faults import with_chaos
from ipchain.simulation.world import SimulatedWorld
from ipchain.trace import CertificateIssued, Event, RunEnded


class Taken(NamedTuple):
    """A certificate, the step or right after which it is named, its ledger if there are several, and its keys."""

    name: str
    ledger: str
    file: CertificateFile
    keys: ConsortiumKeys


def certificates_of(scenario: Scenario, right: str = "", office: str = "", goods: str = "") -> list[Taken]:
    """What the `certify` steps issued; with a `right`, a certificate at the end of the run. Raises UsageError."""
    if scenario.compare is not None:
        raise UsageError(f"'{scenario.name}' compares several cells; a certificate comes from one run")
    if not right and not any(isinstance(step.act, Certify) for step in scenario.steps):
        raise UsageError(f"'{scenario.name}' has no step 'certify'; name a right{_rights_of(scenario)}")
    played = with_chaos(scenario)
    prepare(played.plugins)
    whole, each = worlds_for(
        "simulated", played, watchers=lambda *_: (), signatures="ed25519", keep_messages=False, speed="max"
    )
    worlds = cast("Mapping[str, SimulatedWorld]", each)
    files: list[tuple[str, str, CertificateFile]] = []
    for world in () if right else worlds.values():
        world.listen({CertificateIssued: (partial(_keep, files, world),)})
    with ending_children(played.plugins):
        whole.run()
    if whole.trace.compact[-1][1] != RunEnded("completed"):
        raise UsageError(f"the run of '{scenario.name}' was stopped before its end")
    for ledger, world in worlds.items() if right else ():
        files += ((right, ledger, file) for file in _at_end(world, RightId(right), office, goods))
    if not files and right:
        what = f"goods '{truncate(goods)}' under " if goods else ""
        who = f"{truncate(office)} is no running member with" if office else "no running member has"
        raise UsageError(f"at the end of the run, {who} {what}a right '{truncate(right)}'{_rights_of(scenario)}")
    if not files:
        raise UsageError(f"no step of '{scenario.name}' got its certificate; 'ipchain run' says why")
    keys = {ledger: keys_known_to(_furthest(worlds[ledger]), worlds[ledger].scenario) for _, ledger, _ in files}
    return [Taken(name, ledger, file, keys[ledger]) for name, ledger, file in files]


def _rights_of(scenario: Scenario) -> str:
    rights = list(dict.fromkeys(step.right for step in scenario.steps if step.right))
    return f"; its steps name {', '.join(rights[:10])}" if rights else ""


def _keep(files: list[tuple[str, str, CertificateFile]], world: SimulatedWorld, now: Micros, event: Event) -> None:
    assert isinstance(event, CertificateIssued)
    certificate, on = world.driver.certificates[event.step], world.driver.calendar.legal_date(now)
    file = world.copies()[event.office].extract(
        simulated_network(world.scenario), certificate, RightId(event.right), on
    )
    if file is not None:
        files.append((event.step, world.scenario.ledger, file))


def _at_end(world: SimulatedWorld, right: RightId, office: str, goods: str) -> Iterator[CertificateFile]:
    """One certificate, if a member can issue it. The office of origin is asked first, and all validators vouch."""
    if not world.copies():
        return
    on, furthest = world.driver.calendar.legal_date(world.scenario.duration_us), _furthest(world)
    validators = {code: copy for code, copy in world.copies().items() if code in furthest.roster.newest}
    others = furthest.state.council.constitution.other_members
    members = validators | {code: copy for code, copy in world.copies().items() if code in others}
    view = furthest.view(right, on)
    for code in [OfficeId(office)] if office else [*([view.origin] if view else ()), *members]:
        certificate = members[code].certify(right, on, goods) if code in members else None
        if certificate is None:
            continue
        for other, copy in validators.items():
            voucher = copy.vouch(certificate.header.height, certificate.header.digest, certificate.index)
            if isinstance(voucher, bytes):
                certificate = certificate.with_voucher(other, voucher)
        if file := members[code].extract(simulated_network(world.scenario), certificate, right, on):
            yield file
            return


def _furthest(world: SimulatedWorld) -> Office:
    copies = world.copies().values()
    if not copies:
        raise UsageError("no office is up at the end of the run, so none can name the consortium's keys")
    return max(copies, key=lambda office: office.height)
