"""Collects the status and owners of a scenario's rights at the end of the run, for `summary.json`.

A scenario that asks no question gets this table instead of an answer. It is built by asking the questions `status` and
`owner` about each right, and pairing their rows by office. The owner in law may differ from the owner of record, and a
right may have been split into divisions.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.forked_owners import describe_differing_copies
from ipchain.report.answers.model import JurisdictionAnswer
from ipchain.report.answers.register_parts import group_parts_by_office
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.short_grounds import case_clause
from ipchain.report.answers.standard_questions import list_named_rights
from ipchain.report.answers.table_rows import describe_recorded_owners
from ipchain.scenario.completing.questions import has_written_question
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts

MAX_RIGHTS: Final = 5


class RightAtOffice(Struct, frozen=True):
    """A right, or one of its divisions, at one office."""

    status: JurisdictionAnswer
    owner: Annotated[JurisdictionAnswer | None, Meta(description="in law; null if the right has ended there")] = None
    record: Annotated[LocalizedText | None, Meta(description="the owners of record; null without an entry")] = None


class FinalRight(Struct, frozen=True):
    """A right that the scenario names."""

    id: str
    offices: tuple[RightAtOffice, ...]
    absence: Annotated[LocalizedText | None, Meta(description="why no office has it, if none does")] = None


class FinalRights(Struct, frozen=True):
    """The named rights on the last day of the run."""

    day: date
    rights: tuple[FinalRight, ...]
    shows_ledger: Annotated[bool, Meta(description="false: `record` is that of each office's own register")]


def gather_final_rights(run: RunFacts) -> FinalRights | None:
    """Collect the named rights. None if there are none or too many, or if the scenario asks its own questions."""
    right_ids = list_named_rights(run)
    if has_written_question(run.scenario) or run.scenario.part_of or not 0 < len(right_ids) <= MAX_RIGHTS:
        return None
    rights = tuple(_gather_right(run, right_id) for right_id in right_ids)
    do_records_differ = any(row.owner and row.owner.do_records_differ for right in rights for row in right.offices)
    return FinalRights(run.end_date, rights, shows_ledger=run.scenario.has_one_title and not do_records_differ)


def _gather_right(run: RunFacts, right_id: str) -> FinalRight:
    status = reply_to(run, Question("status", right=right_id))
    if status.table is None:
        copies = describe_differing_copies(run, right_id)
        absence = case_clause("copies-differ", copies=copies) if copies else status.answer
        return FinalRight(right_id, (), absence.localize())
    owners = reply_to(run, Question("owner", right=right_id)).table
    owner_rows = {(row.right, row.office): row for row in owners.rows} if owners else {}
    return FinalRight(right_id, tuple(_add_owners(run, right_id, status.table.rows, owner_rows)))


def _add_owners(
    run: RunFacts,
    right_id: str,
    status_rows: Sequence[JurisdictionAnswer],
    owner_rows: Mapping[tuple[str, str], JurisdictionAnswer],
) -> Iterator[RightAtOffice]:
    """Yield a row for each division of the right at each office, with its status and its owners.

    A division is the right itself, or a right that was split off it. `owner_rows` is keyed by right id and office.
    """
    parts_by_office = group_parts_by_office(run, right_id)
    row_counts = Counter(row.office for row in status_rows)
    for status in status_rows:
        office = OfficeId(status.office)
        divisions = [right for right, _ in parts_by_office.get(office, ())]
        # An office's only status row covers all its divisions. If it has several rows, each covers one division.
        if row_counts[office] > 1:
            divisions = [right for right in divisions if right.id == status.right]
        if not divisions:
            yield RightAtOffice(status)
        for right in divisions:
            if owner := owner_rows.get((right.id, office)):
                yield RightAtOffice(status, owner, owner.record)
            else:
                record = describe_recorded_owners(run, right, office, right.get_title_at(office).list_owners())
                yield RightAtOffice(status, None, record.localize())
