"""Checks deposits: confidential documents that an office holds for a party, and whose fingerprint is on the ledger.

From the entries alone, it predicts which entries on a deposit must be refused, which offices may hold the contents,
and what a later check of the contents must find. Days are date ordinals.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import Struct

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, find_fingerprint
from ipchain.analysis.checkers.second_reading.legal_days import NEVER, add_term, find_day_after_period
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value, read_closing_days
from ipchain.analysis.checkers.second_reading.record import LIVE_STATES, RecordBook
from ipchain.analysis.checkers.second_reading.shown import format_iso_day
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.trace import ContentsTried, DepositShown, EntryExecuted, StepDecided
from ipchain.identity.confidential import DepositFingerprint
from ipchain.rights import actions as acts
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.sections.steps import Disclose, Prove, Step

Violations = Iterator[tuple[str, dict[str, str]]]
"""Violations, each as the key of a sentence and the values of its placeholders."""

JUDGED_REASONS: Final = frozenset(
    ("unknown-deposit", "erased", "not-a-reader", "not-depositor", "not-due-for-release", "deferment-too-long")
)
"""The reasons for which this module knows every cause, so that a refusal without such a cause is a violation."""


class DepositState(Struct):
    """One deposit. A deposit whose entry was refused has no holders.

    `height` is that of its newest entry. `readers` are the offices that it names, and `holders` those that have been
    given its contents. From `release_day` it is due for publication.
    """

    height: Height
    right: str = ""
    depositor: str = ""
    deposit_day: int = 0
    readers: frozenset[OfficeId] = frozenset()
    holders: set[OfficeId] = set()
    has_access_code: bool = False
    """True if the contents are protected by an access code."""
    release_day: int = NEVER
    publication_day: int = NEVER
    erasure_day: int = NEVER


class DepositRules:
    """Tracks every deposit on one ledger, and which of its offices hold the contents of other ledgers' deposits."""

    def __init__(self, book: RecordBook, steps: Iterable[Step]) -> None:
        self._book = book
        self._steps = {step.id: step for step in steps}
        self._deposits: dict[tuple[OfficeId, str], DepositState] = {}
        """By the depositing office and the reference of its entry."""
        self._foreign_reads: set[tuple[OfficeId, OfficeId, str]] = set()
        """(reading office, depositing office, reference) for each deposit of another ledger that was read here."""

    def check_entry(self, act: acts.Action, event: EntryExecuted) -> Violations:
        """Apply an entry that concerns a deposit, and yield a violation if it was wrongly accepted or refused."""
        is_accepted = event.outcome in EFFECTIVE_OUTCOMES
        if isinstance(act, acts.HandOut | acts.Publish | acts.Erase):
            reasons = [reason for reason, applies in self._check_change(act, event) if applies]
            if is_accepted and not reasons:
                self._apply_change(act, event)
        elif fingerprint := find_fingerprint(event.body):
            reasons = [reason for reason, applies in self._check_new_deposit(act, fingerprint, event) if applies]
            deposit = self._build_deposit(act, fingerprint, event) if is_accepted else DepositState(event.height)
            self._deposits.setdefault((event.signer, event.reference), deposit)
        else:
            return

        if is_accepted and reasons:
            yield "deposit-taken", {"step": event.reference, "reason": reasons[0]}
        elif event.reason in JUDGED_REASONS and event.reason not in reasons:
            yield "deposit-refused", {"step": event.reference, "reason": event.reason}

    def _check_new_deposit(
        self, act: acts.Action, fingerprint: DepositFingerprint, event: EntryExecuted
    ) -> Iterator[tuple[str, bool]]:
        """Yield each reason to refuse an entry with confidential contents, and whether it applies."""
        today = self._book.today
        deferment = fingerprint.terms.release
        max_deferment = get_fact_value(self._book.profiles[event.signer].fact("registers.design.deferment"))
        if isinstance(act, acts.Register) and act.kind == "design" and deferment and max_deferment:
            yield "deferment-too-long", add_term(today, Term(*deferment)) > add_term(today, max_deferment)

        if isinstance(act, acts.Deposit) and act.right:
            record = self._book.find_with_contents(act.right)
            yield "no-part-here", not event.status_before
            yield "not-owner", event.kind == "secret" and all(party != act.by for party, _, _ in event.owners)
            was_filed_elsewhere = record is not None and record.office_of_origin != event.signer
            yield "not-office-of-origin", act.kind == "priority-document" and was_filed_elsewhere

    def _check_change(
        self, act: acts.HandOut | acts.Publish | acts.Erase, event: EntryExecuted
    ) -> Iterator[tuple[str, bool]]:
        """Yield each reason to refuse the hand-out, publication or erasure of a deposit, and whether it applies."""
        book = self._book
        deposit = self._deposits.get((act.office, act.reference))
        if deposit is None or not deposit.holders or deposit.right != act.right:
            yield "unknown-deposit", True
            return

        is_secret = deposit.publication_day == NEVER
        is_other_office = event.signer != act.office
        yield "erased", deposit.erasure_day <= book.ledger_day
        if isinstance(act, acts.Erase):
            yield "not-depositor", is_other_office and book.courts.get(event.signer) != act.office
        elif isinstance(act, acts.HandOut):
            is_locked = is_secret and deposit.has_access_code
            yield "not-a-reader", is_secret and event.signer not in deposit.holders
            yield "not-a-reader", is_locked and len(deposit.readers) > 1 and not deposit.readers.issuperset(act.to)
            yield "not-depositor", is_locked and is_other_office
        else:
            is_release_by_office = is_secret and not act.by
            yield "not-depositor", is_other_office
            yield "not-owner", act.by not in {"", deposit.depositor, *(party for party, _, _ in event.owners)}
            yield "not-due-for-release", is_release_by_office and book.today < deposit.release_day
            yield "life-cycle", is_release_by_office and event.status_before not in {"", *LIVE_STATES}

    def _build_deposit(self, act: acts.Action, fingerprint: DepositFingerprint, event: EntryExecuted) -> DepositState:
        today = self._book.today
        terms = fingerprint.terms
        readers = frozenset((event.signer, *fingerprint.readers))
        holders = {event.signer} if terms.has_code else set(readers)
        depositor = getattr(act, "by", "") if event.verb == "deposit" else ""
        deposit = DepositState(event.height, act.right, depositor, today, readers, holders, terms.has_code)

        if terms.release:
            register = event.changed[0] if event.changed else event.signer
            deposit.release_day = find_day_after_period(
                today, Term(*terms.release), read_closing_days(self._book.profiles[register])
            )
        if terms.erase_after:
            deposit.erasure_day = min(NEVER, add_term(today, Term(*terms.erase_after)) + 1)
        return deposit

    def _apply_change(self, act: acts.HandOut | acts.Publish | acts.Erase, event: EntryExecuted) -> None:
        deposit = self._deposits[act.office, act.reference]
        deposit.height = event.height
        is_secret = deposit.publication_day == NEVER
        if isinstance(act, acts.Erase):
            deposit.erasure_day = self._book.today
        elif is_secret and isinstance(act, acts.HandOut):
            deposit.holders.update(act.to)
        elif is_secret:
            deposit.publication_day = self._book.today

    def check_read_attempt(self, event: ContentsTried, height: Height, day: int) -> Violations:
        """Check that an office whose ledger has this height cannot read erased contents, or any not meant for it."""
        if event.came_of_it != "read":
            return
        deposit = self._deposits.get((event.entered_by, event.act))
        if deposit is None:
            self._foreign_reads.add((event.office, event.entered_by, event.act))
            return
        if height < deposit.height:
            return

        if deposit.erasure_day <= day:
            yield "deposit-not-erased", {"office": event.office, "step": event.act}
        elif event.office not in deposit.holders and deposit.publication_day == NEVER:
            yield "deposit-leaked", {"office": event.office, "step": event.act}

    def check_report(self, event: DepositShown, height: Height, day: int) -> Violations:
        """Check the holders and dates that an office reports for a deposit, if it has all entries on that deposit.

        An office may hold the contents of another ledger's deposit only as far as its own copy of the deposit allows.
        The guarantee `same-record` checks that copy.
        """
        if (event.office, event.entered_by, event.act) in self._foreign_reads:
            if event.erased_on and event.erased_on <= format_iso_day(day):
                yield "deposit-not-erased", {"office": event.office, "step": event.act}
            elif event.office not in event.holders and not event.published_on:
                yield "deposit-leaked", {"office": event.office, "step": event.act}

        deposit = self._deposits.get((event.entered_by, event.act))
        if deposit is None or height < deposit.height:
            return
        ordinals = (deposit.deposit_day, deposit.release_day, deposit.publication_day, deposit.erasure_day)
        expected_dates = (format_iso_day(ordinal) if ordinal < NEVER else "" for ordinal in ordinals)
        reported_dates = (event.day, event.release_on, event.published_on, event.erased_on)
        expected = ", ".join(field or "-" for field in (*sorted(deposit.holders), *expected_dates))
        reported = ", ".join(field or "-" for field in (*sorted(event.holders), *reported_dates))
        if reported != expected:
            yield "deposit-shown", {"office": event.office, "step": event.act, "said": reported, "due": expected}

    def check_step(self, event: StepDecided) -> Violations:
        """Check a step that discloses or proves contents: it must detect exactly altered texts and wrong codes."""
        step = self._steps.get(event.step)
        act = step.act if step else None
        if not isinstance(act, Disclose | Prove):
            return
        depositing_step = self._steps.get(act.contents_of)
        if depositing_step is None:
            return
        deposit = self._deposits.get((depositing_step.office, depositing_step.id))
        contents = depositing_step.confidential
        if deposit is None or contents is None:
            return

        has_wrong_code = isinstance(act, Disclose) and bool(contents.code) and act.code != contents.code
        if event.outcome == "valid":
            is_violation = act.altered or (has_wrong_code and deposit.publication_day == NEVER)
        elif event.reason == "another-text":
            is_violation = not act.altered
        else:
            is_violation = event.reason == "wrong-code" and not has_wrong_code
        if is_violation:
            yield "deposit-checked", {"step": event.step, "outcome": event.reason or event.outcome}
