"""The header of a run's page: scenario, offices, consensus model, and how the run ended."""

from datetime import date
from typing import Annotated, Literal

from msgspec import Meta, Struct

from ipchain.checkers.consensus.lost_votes import lost_vote_notices
from ipchain.checkers.ledger.true_dates import skip_notices
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.data.localized import localized
from ipchain.report.summary import PlayedLive, Summary
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledger_promise, validators_in_words
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.models import BEYOND, KEYS_BEYOND, NOBODY_LIED, model_caution


class OfficeNamed(Struct, frozen=True):
    """One office that takes part: its WIPO ST.3 code, its short name, and its names by language."""

    code: str
    name: str
    names: dict[str, str]
    city: str
    invented: bool


class PartyNamed(Struct, frozen=True):
    """One invented party, its name as the scenario gives it, and its home office, if the scenario states one."""

    id: str
    name: str
    home: str | None


class Named(Struct, frozen=True):
    """What a picture needs of a `Head`, which a run with several ledgers does not have."""

    language: str
    calendar: date
    offices: tuple[OfficeNamed, ...]
    parties: tuple[PartyNamed, ...]


class Head(Struct, frozen=True, kw_only=True):
    """The run as a whole."""

    scenario: str
    title: str
    description: str
    language: Annotated[str, Meta(description="the scenario's own choice for the page")]
    authors: tuple[str, ...]
    seed: int
    ipchain: str
    transport: str
    signatures: str
    overrides: tuple[str, ...]
    calendar: Annotated[date, Meta(description="legal date at which the run begins, ISO 8601")]
    offices: tuple[OfficeNamed, ...]
    parties: tuple[PartyNamed, ...]
    model: Annotated[str, Meta(description="the consensus model; see 'ipchain list models'")]
    promise: LocalizedText
    cautions: tuple[LocalizedText, ...]
    ended: Literal["completed", "interrupted", "budget", "halted", "late"]
    ended_at_us: int
    duration_us: int
    trace_sha256: str
    live: PlayedLive | None = None
    notices: tuple[LocalizedText, ...] = ()


def gather_named(scenario: Scenario) -> Named:
    """The offices and parties of a scenario."""
    return Named(
        scenario.language,
        scenario.calendar,
        tuple(OfficeNamed(one.code, one.name, dict(one.names), one.city, one.invented) for one in scenario.offices),
        tuple(PartyNamed(one.id, one.name, one.home) for one in scenario.parties),
    )


def gather_head(run: RunFacts, summary: Summary) -> Head:
    """Collect the header from the scenario and the summary."""
    scenario, named = run.scenario, gather_named(run.scenario)
    validators = validators_in_words(scenario)
    translated = {
        str(one): one for one in (model_caution(summary.model), *validators, BEYOND, KEYS_BEYOND, NOBODY_LIED)
    }
    lost = lost_vote_notices(scenario, run.trace, run.lost_votes)
    return Head(
        scenario=scenario.name,
        title=scenario.title,
        description=" ".join(scenario.description.split()),
        language=scenario.language,
        authors=scenario.authors,
        seed=scenario.seed,
        ipchain=summary.made_from.ipchain,
        transport=summary.made_from.transport,
        signatures=summary.made_from.signatures,
        overrides=scenario.overrides,
        calendar=scenario.calendar,
        offices=named.offices,
        parties=named.parties,
        model=summary.model,
        promise=ledger_promise(scenario.consensus, scenario.governance).stored(),
        cautions=tuple(
            localized(translated.get(caution, caution)) for caution in summary.cautions[: 2 + len(validators)]
        ),
        ended=summary.ended,
        ended_at_us=summary.ended_at_us,
        duration_us=summary.duration_us,
        trace_sha256=summary.trace_sha256,
        live=summary.live,
        notices=tuple(map(localized, (*lost, *skip_notices(summary.skipped_us, summary.ended_at_us)))),
    )
