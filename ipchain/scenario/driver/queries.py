"""Run read-only steps: retry a query until the office answers, collect vouchers, and disclose confidential texts."""

from collections.abc import Callable
from functools import partial
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.interop.certificate import ISSUER_NOT_SIGNED, NOT_PROVEN, VOUCHER_WRONG, Certificate
from ipchain.office.disclosure import BEHIND, NO_CONTENTS
from ipchain.office.disclosure import Disclosure as DisclosedText
from ipchain.office.queries import Answer, CertificateCheck, ContentsCheck, ContentsQuery, Question, VoucherQuery
from ipchain.scenario.driver.host import Action, DriverHost
from ipchain.scenario.sections.steps import Disclose

RETRY_AFTER_US: Final[Micros] = SECOND


def ask_when_free(
    world: DriverHost,
    now: Micros,
    office: OfficeId,
    build_query: Callable[[Micros], Question | None],
    on_reply: Callable[[Micros, Answer], None],
) -> None:
    """Query an office when it is free, and retry if it goes down before answering.

    `build_query` builds the query at each attempt, or returns None to give up.
    """

    def retry(then: Micros) -> None:
        ask_when_free(world, then, office, build_query, on_reply)

    if not world.is_free(office):
        world.at(now + RETRY_AFTER_US, retry)
        return
    query = build_query(now)
    if query is None:
        return

    def on_answer(then: Micros, reply: Answer | None) -> None:
        if reply is None:
            world.at(then + RETRY_AFTER_US, retry)
        else:
            on_reply(then, reply)

    world.ask(now, office, query, on_answer)


class VoucherRound:
    """Collects vouchers (validators' signatures) for a certificate, until its issuer finds it complete.

    The issuer checks one voucher at a time, so a false one is left out. A new round begins every second until one
    succeeds; `on_issued` is then called once. If the issuer's key has changed meanwhile, `renew` is called instead.
    """

    def __init__(
        self,
        world: DriverHost,
        certificate: Certificate,
        on_issued: Callable[[Micros, Certificate], None],
        renew: Action | None = None,
    ) -> None:
        self._world: Final = world
        self._original: Final = certificate
        self._on_issued: Final = on_issued
        self._renew: Final = renew
        self._certificate = certificate
        self._unchecked: list[tuple[OfficeId, bytes]] = []
        self._is_checking = False
        self._is_over = False

    def begin(self, now: Micros) -> None:
        """Check the issuer's own voucher, which may be enough."""
        self._check(now, self._original)
        if not self._is_over:
            self._world.at(now + RETRY_AFTER_US, self._retry)

    def _retry(self, now: Micros) -> None:
        if self._is_over:
            return
        if self._is_checking and self._world.is_free(self._original.issuer):
            self._world.at(now + RETRY_AFTER_US, self._retry)
            return
        self._is_over = True
        VoucherRound(self._world, self._original, self._on_issued, self._renew).begin(now)

    def _check(self, now: Micros, candidate: Certificate) -> None:
        if self._world.is_free(candidate.issuer):
            self._is_checking = True
            self._world.ask(now, candidate.issuer, CertificateCheck(candidate), partial(self._on_checked, candidate))

    def _on_checked(self, candidate: Certificate, now: Micros, reply: Answer | None) -> None:
        self._is_checking = False
        if self._is_over or reply is None:
            return
        if reply.reason == ISSUER_NOT_SIGNED and self._renew is not None:
            self._is_over = True
            self._world.at(now + RETRY_AFTER_US, self._renew)
            return
        if reply.reason == NOT_PROVEN:
            self._certificate = candidate
        elif reply.reason != VOUCHER_WRONG or candidate is self._original:
            # It is valid, or no voucher can make it so.
            self._is_over = True
            self._on_issued(now, candidate)
            return
        if candidate is self._original:
            self._ask_members(now)
        self._check_next(now)

    def _ask_members(self, now: Micros) -> None:
        certificate = self._original
        scenario = self._world.scenario
        excluded_offices = {certificate.issuer, *scenario.governance.constitution.non_validators}
        query = VoucherQuery(certificate.header.height, certificate.header.digest, certificate.index)
        for office in scenario.offices:
            if not self._is_over and office.code not in excluded_offices and self._world.is_free(office.code):
                self._world.ask(now, office.code, query, partial(self._on_voucher, office.code))

    def _on_voucher(self, office: OfficeId, now: Micros, reply: Answer | None) -> None:
        if reply is not None and reply.voucher:
            self._unchecked.append((office, reply.voucher))
            self._check_next(now)

    def _check_next(self, now: Micros) -> None:
        if self._unchecked and not (self._is_checking or self._is_over):
            self._check(now, self._certificate.with_voucher(*self._unchecked.pop(0)))


WorldOf = Callable[[OfficeId], DriverHost]
Verdicts = tuple[tuple[OfficeId, str], ...]
OnStepEnded = Callable[[Micros, str, str, Verdicts], None]
"""Called with the outcome, the reason for a failure, and the verdict of each office."""


def ask_when_known(
    world_of: WorldOf,
    now: Micros,
    office: OfficeId,
    question: ContentsQuery | ContentsCheck,
    on_reply: Callable[[Micros, Answer], None],
) -> None:
    """Query an office about a text, and retry while its ledger lacks an entry that it needs."""
    world = world_of(office)
    is_delivery = isinstance(question, ContentsCheck) and question.keep

    def on_answer(then: Micros, reply: Answer) -> None:
        if reply.reason in {NO_CONTENTS, BEHIND} or (is_delivery and reply.reason == "not-named"):
            world.at(then + RETRY_AFTER_US, lambda later: ask_when_known(world_of, later, office, question, on_reply))
        else:
            on_reply(then, reply)

    ask_when_free(world, now, office, lambda _: question, on_answer)


def prepare_disclosed_text(disclosed: DisclosedText, *, altered: bool) -> DisclosedText:
    """Return the text as it was entered, or if `altered`, with a sentence added so that it no longer matches."""
    if not altered:
        return disclosed
    altered_opening = replace(disclosed.opening, text=f"{disclosed.opening.text} Amended.")
    return replace(disclosed, opening=altered_opening)


class DisclosureStep:
    """A `disclose` step: one office reads confidential contents, and others check them against their ledgers.

    `entered_by` is the office that entered the contents. The text never reaches the trace. If `enter` is given, it is
    called first to enter on the ledger who receives a deposit, and the caller then continues with `show`. `world_of`
    finds the world of an office on any ledger.
    """

    def __init__(
        self, world_of: WorldOf, act: Disclose, entered_by: OfficeId, on_ended: OnStepEnded, enter: Action | None = None
    ) -> None:
        self._record_disclosure: Final = enter
        self._text: DisclosedText | None = None
        self._get_world: Final = world_of
        self._act: Final = act
        self._entered_by: Final = entered_by
        self._on_ended: Final = on_ended
        self._reasons: dict[OfficeId, str] = {}

    def begin(self, now: Micros) -> None:
        """Get the contents from the disclosing office."""
        query = ContentsQuery(self._entered_by, self._act.contents_of, self._act.code)
        ask_when_known(self._get_world, now, self._act.at_office, query, self._read)

    def _read(self, now: Micros, reply: Answer) -> None:
        self._text = reply.disclosed
        if reply.disclosed is None:
            self._on_ended(now, "refused", reply.reason, ())
        elif self._record_disclosure is not None:
            self._record_disclosure(now)
        else:
            self.show(now)

    def show(self, now: Micros) -> None:
        """Let the other offices check the contents."""
        assert self._text is not None, self._act
        check = ContentsCheck(
            prepare_disclosed_text(self._text, altered=self._act.altered), keep=self._record_disclosure is not None
        )
        for office in self._act.to:
            ask_when_known(self._get_world, now, office, check, partial(self._on_verdict, office))

    def _on_verdict(self, office: OfficeId, now: Micros, reply: Answer) -> None:
        self._reasons[office] = reply.reason
        if len(self._reasons) < len(self._act.to):
            return

        reasons = self._reasons
        verdicts = tuple((checker, "invalid" if reasons[checker] else "valid") for checker in self._act.to)
        first_refusal = next((reasons[checker] for checker in self._act.to if reasons[checker]), "")
        self._on_ended(now, "invalid" if first_refusal else "valid", first_refusal, verdicts)
