"""Check that a confidential text can reach its readers when a scenario has several ledgers.

A deposit crosses the links that share deposits. An encrypted text stays on its own ledger.
"""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.scenario.parts import list_ledgers_sharing_deposits
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport, iter_scalars
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.scenario.sections.steps import Disclose, Prove, Step

_READER_KEY_BY_VERB = {"deposit": "to", "disclose": "to", "prove": "at_office", "confidential": "read_by"}


def find_text_readers(entry: ParsedMapping) -> Iterator[ParsedScalar]:
    """Yield the offices to which a step gives or shows a text, or that an expectation names as its readers."""
    details = entry.get_mapping(entry.type_key) or entry
    reader_key = _READER_KEY_BY_VERB.get(entry.type_key)
    if reader_key is not None and reader_key in details.fields:
        yield from iter_scalars(details.fields[reader_key])

    for confidential in (entry.get_mapping("confidential"), details.get_mapping("confidential")):
        if confidential is not None and "to" in confidential.fields:
            yield from iter_scalars(confidential.fields["to"])


def check_cross_ledger_readers(
    entries: Sequence[ParsedMapping],
    steps: Sequence[Step],
    offices_by_ledger: Mapping[str, Sequence[OfficeId]],
    links: Sequence[LedgerLink],
    report: ProblemReport,
) -> None:
    """Report a reader who is not on an encrypted text's ledger (E413), or on none that a deposit reaches (E412)."""
    steps_by_id = {step.id: step for step in steps}
    for entry in entries:
        step = steps_by_id.get(entry.get("id", str) or "")
        if step is None:
            continue
        source_step = steps_by_id[step.act.contents_of] if isinstance(step.act, Disclose | Prove) else step
        ledger = step.ledger

        for reader in find_text_readers(entry):
            reader_ledgers = [name for name, offices in offices_by_ledger.items() if reader.text in offices]
            if not source_step.is_deposit and ledger not in reader_ledgers:
                message = f"{reader.text} is on '{reader_ledgers[0]}', and an encrypted text stays on '{ledger}'"
                remedy = f"name an office of '{ledger}', or give the text 'erasable: yes'"
                report.add("E413", reader.position, message, remedy)
            elif set(reader_ledgers).isdisjoint(list_ledgers_sharing_deposits(links, ledger)):
                message = f"no link that shares deposits leads from '{ledger}' to {reader.text}"
                remedy = f"link '{ledger}' and '{reader_ledgers[0]}', with 'deposits' in any 'shares'"
                report.add("E412", reader.position, message, remedy)


def widen_reader_expectations(expectations: Sequence[Expectation], steps: Sequence[Step]) -> tuple[Expectation, ...]:
    """Widen each expectation about the readers of a deposit, so that it is checked over all ledgers."""
    deposit_ids = {step.id for step in steps if step.is_deposit}
    updated = []
    for expectation in expectations:
        is_about_deposit = isinstance(expectation.check, ReadBy) and expectation.check.step in deposit_ids
        updated.append(replace(expectation, ledger="") if is_about_deposit else expectation)
    return tuple(updated)
