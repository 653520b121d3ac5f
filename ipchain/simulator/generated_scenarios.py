"""Generated scenarios of any size, for benchmarks, validation and fuzzing.

The offices are numbered and share one invented, neutral legal profile.
"""

from datetime import date
from fractions import Fraction
from functools import cache
from typing import Final

from ipchain.consensus.catalogue import Settings, model_of
from ipchain.foundation.names import Micros, OfficeId
from ipchain.governance.constitution import Constitution
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import (
    Confidence,
    Effect,
    Fact,
    Kind,
    LegalProfile,
    LicenceRules,
    Opposition,
    OppositionMode,
    Protection,
    Term,
    TransferRules,
)
from ipchain.scenario.data.offices import OfficeProfile
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.sections.consensus import Consensus
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.sections.governance import Governance
from ipchain.scenario.sections.network import DelayShape, Jitter, Network
from ipchain.scenario.sections.steps import Load, Step

_START_DATE: Final = date(2026, 1, 1)


def generate_office_codes(count: int) -> tuple[OfficeId, ...]:
    """Generate `count` fictitious office codes: X00, X01 and so on."""
    return tuple(OfficeId(f"X{number:02d}") for number in range(count))


def build_uniform_network(
    delay_us: Micros,
    *,
    jitter_us: Micros = 0,
    shape: DelayShape = "normal",
    loss: Fraction = Fraction(0),
    duplicate: Fraction = Fraction(0),
    disk_us: Micros = 0,
) -> Network:
    """Build a full mesh in which every link has the same delay and jitter."""
    return Network(
        profile="ideal",
        topology="mesh",
        delay_us=delay_us,
        jitter=Jitter(absolute_us=jitter_us),
        shape=shape,
        loss=loss,
        duplicate=duplicate,
        bandwidth_bps=None,
        disk_us=disk_us,
    )


def build_filing_load(rate: Fraction, offices: tuple[OfficeId, ...], from_us: Micros, until_us: Micros) -> Load:
    """Build a load of trade-mark filings, with `rate` filings per second shared among these offices."""
    return Load("filings", Kind.TRADE_MARK, rate, offices, shared=True, from_us=from_us, until_us=until_us, line=0)


def generate_scenario(
    settings: Settings,
    offices: tuple[OfficeId, ...],
    network: Network,
    *,
    seed: int,
    duration_us: Micros,
    name: str = "synthetic",
    load: tuple[Load, ...] = (),
    steps: tuple[Step, ...] = (),
    faults: tuple[Fault, ...] = (),
    expect: tuple[Expectation, ...] = (),
) -> Scenario:
    """Build a scenario of fictitious offices with these consensus settings. The built-in guarantees are checked."""
    return Scenario(
        name=name,
        path="",
        source=b"",
        title=name,
        description="",
        authors=(),
        tags=(),
        language="en",
        calendar=_START_DATE,
        seed=seed,
        duration_us=duration_us,
        offices=tuple(_build_office(code) for code in offices),
        parties=(),
        consensus=Consensus(model_of(settings).name, settings, offices),
        governance=Governance("one-office-one-vote", Constitution(offices)),
        network=network,
        steps=steps,
        load=load,
        faults=faults,
        expect=expect,
        budget=Budget(wall_time_us=None),
    )


def _invent_fact[Value](value: Value) -> Fact[Value]:
    return Fact(value, "invented", _START_DATE, Confidence.UNVERIFIED)


@cache
def _build_office(code: OfficeId) -> OfficeProfile:
    return OfficeProfile(
        code=code,
        name=f"Place {code} (invented)",
        names={},
        city="nowhere",
        latitude_udeg=0,
        longitude_udeg=0,
        time_zone="Etc/UTC",
        legal=_build_neutral_law(code).under(NEWEST_EDITION),
        invented=True,
    )


def _build_neutral_law(code: OfficeId) -> LegalProfile:
    return LegalProfile(
        office=code,
        kinds=(Kind.TRADE_MARK,),
        opposition={Kind.TRADE_MARK: Opposition(_invent_fact(OppositionMode.NONE), None)},
        protection={Kind.TRADE_MARK: Protection(_invent_fact(Term(years=10)), _invent_fact(True))},
        licence=LicenceRules(_invent_fact(True), _invent_fact(Effect.DECLARATORY), _invent_fact(False)),
        transfer=TransferRules(_invent_fact(Effect.DECLARATORY)),
    )
