"""`ipchain list mappings`, `list pairs` and `list conflicts`: how well the offices' records and statuses interoperate.

Each entry has a name, a sentence, and the same data as JSON values. There, shares are exact fractions such as
`61/184`, and a value that was not measured is null, with the reason beside it.

A status code is mapped to a common status word on two bases: published sources, and ipchain's own model.
`ipchain.interop` computes the metrics. Those of a run are in its report.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from functools import cache
from typing import Final

from ipchain.cli.authoring.list_entry import JsonValue, ListEntry
from ipchain.interop.office_pairs import CodeAgreement, OfficePair, measure_all_pairs
from ipchain.interop.round_trip import RoundTrip
from ipchain.interop.status import (
    NO_COMMON_CODE,
    ONE_STATUS_ONLY,
    CommonStatus,
    Kappa,
    MappingBasis,
    StatusCodes,
    build_status_codes,
    find_label_conflicts,
)
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Fact, Kind
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.scenario.data.standards import load_standards

_MAX_SENDERS_NAMED: Final = 4
_NO_KAPPA_REASONS: Final = {
    NO_COMMON_CODE: "no code in common whose word is known at both",
    ONE_STATUS_ONLY: "both give one and the same word to everything",
}


def list_status_mappings() -> Iterator[ListEntry]:
    """Yield each status code that each office uses for trade marks, with its common status word where one is known."""
    table = load_standards().table
    for office in list_offices_with_file():
        legal = load_profile(office).legal
        opposition = legal.opposition.get(Kind.TRADE_MARK)
        if opposition is None:
            continue
        life_cycle = LIFE_CYCLE_TABLES[Kind.TRADE_MARK][opposition.mode.value]
        source_codes = build_status_codes(table, office, Kind.TRADE_MARK, life_cycle, MappingBasis.SOURCES)
        model_codes = build_status_codes(table, office, Kind.TRADE_MARK, life_cycle, MappingBasis.MODEL)
        for code in model_codes.codes:
            yield _build_mapping_entry(source_codes, model_codes, code)


def list_office_pairs() -> Iterator[ListEntry]:
    """Yield the mapping coverage, kappa and round-trip loss of every ordered pair of offices with complete data."""
    for pair in _build_complete_pairs():
        trip = pair.round_trip
        coverage = _describe_coverage(pair.model_agreement, pair.sourced_agreement)
        agreement = _describe_agreement(pair.model_agreement, pair.sourced_agreement)
        yield ListEntry(
            f"{pair.sender}->{pair.receiver}",
            f"{_describe_loss(trip)}; {coverage}; {agreement}",
            {
                "sender": pair.sender,
                "receiver": pair.receiver,
                "read": _build_agreement_values(pair.sourced_agreement),
                "model": _build_agreement_values(pair.model_agreement),
                "loss": _format_fraction(trip.loss),
                "certain_loss": _format_fraction(trip.certain_loss),
                "fields": trip.field_count,
                "equal": trip.equal_count,
                "lost": trip.lost_count,
                "unsaid": trip.unknown_count,
                "lost_fields": list(trip.lost_fields),
            },
        )


def summarise_office_pairs() -> Iterator[str]:
    """Yield sentences on the greatest round-trip loss, the lost fields, the worst agreement and the gaps in sources."""
    office_pairs = _build_complete_pairs()
    total = len(office_pairs)

    losses = [(pair.round_trip.certain_loss, pair) for pair in office_pairs if pair.round_trip.certain_loss]
    if losses:
        max_loss = max(loss for loss, _ in losses)
        min_loss = min(loss for loss, _ in losses)
        worst_pairs = _describe_pairs([pair for loss, pair in losses if loss == max_loss])
        yield f"A record loses most on the way {worst_pairs}: at least {float(100 * max_loss):.1f} % there and back."
        yield f"{len(losses)} of {total} pairs lose something; the least of them {float(100 * min_loss):.1f} %."

    lost_field_counts = Counter(field for pair in office_pairs for field in pair.round_trip.lost_fields)
    for field, count in lost_field_counts.most_common():
        affected_pairs = [pair for pair in office_pairs if field in pair.round_trip.lost_fields]
        extent = "in every pair" if count == total else f"in {count} pairs, {_describe_pairs(affected_pairs)}"
        yield f"The field '{field.replace('_', ' ')}' can get lost {extent}."

    kappas = [
        (pair.sourced_agreement.kappa.value, pair)
        for pair in office_pairs
        if pair.sourced_agreement.kappa.value is not None
    ]
    chance_level_pairs = ["-".join(sorted((pair.sender, pair.receiver))) for kappa, pair in kappas if kappa <= 0]
    if chance_level_pairs:
        names = ", ".join(dict.fromkeys(chance_level_pairs))
        yield f"By published sources, status codes agree no better than by chance between {names}."
    if len(kappas) < total:
        yield f"Not known from published sources: how well {total - len(kappas)} of {total} pairs agree."


@cache
def _build_complete_pairs() -> tuple[OfficePair, ...]:
    standards = load_standards()
    profiles = [load_profile(code).legal for code in standards.table.complete.value]
    return tuple(measure_all_pairs(profiles, standards.model, standards.table))


def _describe_pairs(office_pairs: Sequence[OfficePair]) -> str:
    """Describe pairs grouped by receiver: `to IB from EM, AU`, or `to RU from 12 offices`."""
    senders_by_receiver: dict[str, list[str]] = {}
    for pair in office_pairs:
        senders_by_receiver.setdefault(pair.receiver, []).append(pair.sender)

    phrases = []
    for receiver, senders in senders_by_receiver.items():
        origin = ", ".join(senders) if len(senders) <= _MAX_SENDERS_NAMED else f"{len(senders)} offices"
        phrases.append(f"to {receiver} from {origin}")
    return " and ".join(phrases)


def list_status_conflicts() -> Iterator[ListEntry]:
    """Yield the status labels that have the same meaning but are mapped to different common words."""
    for conflict in find_label_conflicts(load_standards().table):
        for row in conflict.rows:
            yield ListEntry(
                f"{conflict.meaning}/{row.used_by}",
                f"'{row.label}' is {row.common_status.value.value}; {_describe_source(row.common_status)}",
                {
                    "meaning": conflict.meaning,
                    "where": row.used_by,
                    "label": row.label,
                    "word": row.common_status.value.value,
                    **_build_source_values(row.common_status),
                },
            )


def _build_mapping_entry(source_codes: StatusCodes, model_codes: StatusCodes, code: str) -> ListEntry:
    source_word = source_codes.common_statuses.get(code)
    model_word = model_codes.common_statuses.get(code)
    if source_word is not None:
        sentence = f"{source_word.value.value}; {_describe_source(source_word)}"
    elif model_word is not None:
        sentence = f"unknown; the model says {model_word.value.value}"
    else:
        sentence = "unknown, also to the model"

    values: dict[str, JsonValue] = {
        "office": source_codes.office,
        "code": code,
        "word": source_word.value.value if source_word is not None else None,
        "model_word": model_word.value.value if model_word is not None else None,
    }
    fact = source_word or model_word
    if fact is not None:
        values |= _build_source_values(fact)
    return ListEntry(f"{source_codes.office}/{code}", sentence, values)


def _describe_loss(trip: RoundTrip) -> str:
    """Describe the share of a record that a round trip loses, from the certain loss to the possible one."""
    fields = f" ({', '.join(name.replace('_', ' ') for name in trip.lost_fields)})" if trip.lost_fields else ""
    if trip.loss is None or trip.certain_loss is None:
        return "what a record loses there and back is not measured"
    return (
        f"a record loses {float(100 * trip.certain_loss):.1f} to {float(100 * trip.loss):.1f} % there and back{fields}"
    )


def _describe_coverage(model: CodeAgreement, sources: CodeAgreement) -> str:
    return (
        f"{model.coverage.mapped_count} of {model.coverage.used_count} status codes have a common word by our rule, "
        f"{sources.coverage.mapped_count} by published sources"
    )


def _describe_agreement(model: CodeAgreement, sources: CodeAgreement) -> str:
    """Describe Cohen's kappa on each basis: 1 is full agreement, 0 is what chance would give."""
    phrases = [
        f"{float(kappa):.2f} by {basis}"
        for kappa, basis in ((model.kappa.value, "our rule"), (sources.kappa.value, "published sources"))
        if kappa is not None
    ]
    if phrases:
        return f"agreement (1 full, 0 chance) {', '.join(phrases)}"
    return f"agreement not measured: {_NO_KAPPA_REASONS.get(model.kappa.undefined_reason, '')}"


def _build_agreement_values(agreement: CodeAgreement) -> dict[str, JsonValue]:
    return {
        "coverage": _format_fraction(agreement.coverage.share),
        "mapped": agreement.coverage.mapped_count,
        "used": agreement.coverage.used_count,
        **_build_kappa_values(agreement.kappa),
    }


def _build_kappa_values(kappa: Kappa) -> dict[str, JsonValue]:
    return {
        "kappa": _format_fraction(kappa.value),
        "kappa_items": kappa.item_count,
        "kappa_why_not": kappa.undefined_reason or None,
    }


def _format_fraction(share: Fraction | None) -> str | None:
    return None if share is None else str(share)


def _describe_source(fact: Fact[CommonStatus]) -> str:
    return f"{fact.source}, {fact.as_of.isoformat()}, {fact.confidence.value}"


def _build_source_values(fact: Fact[CommonStatus]) -> dict[str, JsonValue]:
    return {
        "source": fact.source,
        "as_of": fact.as_of.isoformat(),
        "confidence": fact.confidence.value,
        "note": fact.note,
        "article": fact.article,
    }
