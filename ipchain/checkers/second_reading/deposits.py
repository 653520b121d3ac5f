"""What the entries say of each deposit, and what follows: which are refused, who may hold contents, what a check finds.

Each method yields what it finds wrong: the key of a sentence, and its facts. Days are ordinals.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import Struct

from ipchain.checkers.entries import TAKES_EFFECT, fingerprint_in
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period
from ipchain.checkers.second_reading.office_facts import closing_of, get_fact_value
from ipchain.checkers.second_reading.record import LIVE, Book
from ipchain.checkers.second_reading.shown import iso
from ipchain.identity.confidential import Fingerprint
from ipchain.names import Height, OfficeId
from ipchain.rights import actions as acts
from ipchain.rights.legal_profile import Term
from ipchain.scenario.sections.steps import Disclose, Prove, Step
from ipchain.trace import ContentsTried, DepositShown, EntryExecuted, StepDecided

Wrong = Iterator[tuple[str, dict[str, str]]]

JUDGED: Final = frozenset(
    ("unknown-deposit", "erased", "not-a-reader", "not-depositor", "not-due-for-release", "deferment-too-long")
)
"""The reasons for which every cause is stated here."""


class Kept(Struct):
    """One deposit. `height` is that of its newest entry. One whose entry was refused has no holders."""

    height: Height
    right: str = ""
    by: str = ""
    day: int = 0
    readers: frozenset[OfficeId] = frozenset()
    holders: set[OfficeId] = set()
    has_code: bool = False
    release: int = NEVER
    published: int = NEVER
    erased: int = NEVER


class DepositRules:
    """Follows every deposit that one ledger makes, and who holds those of others."""

    def __init__(self, book: Book, steps: Iterable[Step]) -> None:
        self._book = book
        self._steps = {step.id: step for step in steps}
        self._kept: dict[tuple[OfficeId, str], Kept] = {}
        self._read_abroad: set[tuple[OfficeId, OfficeId, str]] = set()
        """Who holds the contents of another ledger's deposit, with its key."""

    def executed(self, act: acts.Action, event: EntryExecuted) -> Wrong:
        """Judge and apply an entry."""
        is_taken = event.outcome in TAKES_EFFECT
        if isinstance(act, acts.HandOut | acts.Publish | acts.Erase):
            against = [reason for reason, is_due in self._against(act, event) if is_due]
            if is_taken and not against:
                self._change(act, event)
        elif fingerprint := fingerprint_in(event.body):
            against = [reason for reason, is_due in self._against_new(act, fingerprint, event) if is_due]
            made = self._made(act, fingerprint, event) if is_taken else Kept(event.height)
            self._kept.setdefault((event.signer, event.reference), made)
        else:
            return
        if is_taken and against:
            yield "deposit-taken", {"step": event.reference, "reason": against[0]}
        elif event.reason in JUDGED and event.reason not in against:
            yield "deposit-refused", {"step": event.reference, "reason": event.reason}

    def _against_new(self, act: acts.Action, one: Fingerprint, event: EntryExecuted) -> Iterator[tuple[str, bool]]:
        today, law = self._book.today, self._book.profiles[event.signer]
        longest = get_fact_value(law.fact("registers.design.deferment"))
        if isinstance(act, acts.Register) and act.kind == "design" and one.terms.release and longest:
            yield "deferment-too-long", add_term(today, Term(*one.terms.release)) > add_term(today, longest)
        if isinstance(act, acts.Deposit) and act.right:
            record = self._book.known(act.right)
            yield "no-part-here", not event.status_before
            yield "not-owner", event.kind == "secret" and all(party != act.by for party, _, _ in event.owners)
            is_elsewhere = record is not None and record.origin != event.signer
            yield "not-office-of-origin", act.kind == "priority-document" and is_elsewhere

    def _against(
        self, act: acts.HandOut | acts.Publish | acts.Erase, event: EntryExecuted
    ) -> Iterator[tuple[str, bool]]:
        kept, signer, book = self._kept.get((act.office, act.reference)), event.signer, self._book
        if kept is None or not kept.holders or kept.right != act.right:
            yield "unknown-deposit", True
            return
        is_secret, is_other = kept.published == NEVER, signer != act.office
        yield "erased", kept.erased <= book.ledger_day
        if isinstance(act, acts.Erase):
            yield "not-depositor", is_other and book.courts.get(signer) != act.office
        elif isinstance(act, acts.HandOut):
            is_locked = is_secret and kept.has_code
            yield "not-a-reader", is_secret and signer not in kept.holders
            yield "not-a-reader", is_locked and len(kept.readers) > 1 and not kept.readers.issuperset(act.to)
            yield "not-depositor", is_locked and is_other
        else:
            yield "not-depositor", is_other
            yield "not-owner", act.by not in {"", kept.by, *(party for party, _, _ in event.owners)}
            yield "not-due-for-release", is_secret and not act.by and book.today < kept.release
            yield "life-cycle", is_secret and not act.by and event.status_before not in {"", *LIVE}

    def _made(self, act: acts.Action, one: Fingerprint, event: EntryExecuted) -> Kept:
        today, terms, readers = self._book.today, one.terms, frozenset((event.signer, *one.readers))
        holders = {event.signer} if terms.has_code else set(readers)
        by = getattr(act, "by", "") if event.verb == "deposit" else ""
        kept = Kept(event.height, act.right, by, today, readers, holders, terms.has_code)
        if terms.release:
            register = event.changed[0] if event.changed else event.signer
            kept.release = after_period(today, Term(*terms.release), closing_of(self._book.profiles[register]))
        if terms.erase_after:
            kept.erased = min(NEVER, add_term(today, Term(*terms.erase_after)) + 1)
        return kept

    def _change(self, act: acts.HandOut | acts.Publish | acts.Erase, event: EntryExecuted) -> None:
        kept, today = self._kept[act.office, act.reference], self._book.today
        kept.height = event.height
        if isinstance(act, acts.HandOut):
            kept.holders.update(act.to if kept.published == NEVER else ())
        elif isinstance(act, acts.Erase):
            kept.erased = today
        elif kept.published == NEVER:
            kept.published = today

    def tried(self, event: ContentsTried, height: Height, day: int) -> Wrong:
        """An office whose copy has this height holds, on this day, nothing that is erased or not its own."""
        kept = self._kept.get((event.entered_by, event.act))
        if kept is None and event.came_of_it == "read":
            self._read_abroad.add((event.office, event.entered_by, event.act))
        if kept is None or event.came_of_it != "read" or height < kept.height:
            return
        if kept.erased <= day:
            yield "deposit-not-erased", {"office": event.office, "step": event.act}
        elif event.office not in kept.holders and kept.published == NEVER:
            yield "deposit-leaked", {"office": event.office, "step": event.act}

    def shown(self, event: DepositShown, height: Height, day: int) -> Wrong:
        """An office that has all entries on a deposit shows its holders and days.

        Of another ledger's deposit it holds only what its copy allows. `same-record` judges that copy.
        """
        kept = self._kept.get((event.entered_by, event.act))
        if (event.office, event.entered_by, event.act) in self._read_abroad:
            if event.erased_on and event.erased_on <= iso(day):
                yield "deposit-not-erased", {"office": event.office, "step": event.act}
            elif event.office not in event.holders and not event.published_on:
                yield "deposit-leaked", {"office": event.office, "step": event.act}
        if kept is None or height < kept.height:
            return
        days = (iso(one) if one < NEVER else "" for one in (kept.day, kept.release, kept.published, kept.erased))
        due = ", ".join(one or "-" for one in (*sorted(kept.holders), *days))
        said = (*sorted(event.holders), event.day, event.release_on, event.published_on, event.erased_on)
        if (text := ", ".join(one or "-" for one in said)) != due:
            yield "deposit-shown", {"office": event.office, "step": event.act, "said": text, "due": due}

    def decided(self, event: StepDecided) -> Wrong:
        """A check finds exactly the replaced texts, and only the right access code gets contents out."""
        act = step.act if (step := self._steps.get(event.step)) else None
        if not isinstance(act, Disclose | Prove) or (source := self._steps.get(act.contents_of)) is None:
            return
        kept, text = self._kept.get((source.office, source.id)), source.confidential
        if kept is None or text is None:
            return
        is_wrong_code = isinstance(act, Disclose) and bool(text.code) and act.code != text.code
        if event.outcome == "valid":
            is_wrong = act.altered or (is_wrong_code and kept.published == NEVER)
        else:
            is_wrong = {"another-text": not act.altered, "wrong-code": not is_wrong_code}.get(event.reason, False)
        if is_wrong:
            yield "deposit-checked", {"step": event.step, "outcome": event.reason or event.outcome}
