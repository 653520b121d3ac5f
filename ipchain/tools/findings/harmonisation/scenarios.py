"""The cases of the harmonisation table, the amendments that are tried, and the scenarios that test them.

A right is filed at an invented office, and directly at the office under test, which grants it. One dealing is then
entered on the shared ledger at the invented office, and nowhere else.
"""

from collections.abc import Iterator, Sequence
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.scenario.yaml.writing import format_inline_mapping, quote_if_needed

Verb = Literal["assign", "license"]

Amendment = Literal["A", "B", "C"]
"""A: the shared entry counts as recordal. B: an unrecorded assignment does not bind third parties. C: a recorded
exclusive licence does. Abolishing recordal is no candidate, because the ledger would then be irrelevant."""

Test = Literal["binds", "prevails", "madrid"]
"""Whether the dealing binds third parties; whether it still does after a secret earlier assignment; and whether it
binds them if the right is a Madrid designation and the entry is made at WIPO."""

COLUMNS: Final[tuple[tuple[Kind, Verb], ...]] = (
    (Kind.TRADE_MARK, "assign"),
    (Kind.TRADE_MARK, "license"),
    (Kind.PATENT, "assign"),
    (Kind.PATENT, "license"),
)

DEALING_STEP: Final = "dealing"
RIVAL_STEP: Final = "secret-assignment"

_ASSUMPTIONS: Final = {
    "A": ("ledger.counts_as_recordal", "yes"),
    "B": ("transfer.effect", "third_party"),
    "C": ("registers.{kind}.rank.exclusive_licence_effect", "third_party"),
}
_ENTRY_OFFICE: Final = "QM"

_FILED_ON: Final = "2026-01-14"
_GRANTED_ON: Final = "2026-09-01"
"""The day on which a patent is granted. By then a mark's opposition period has ended, and it is registered."""
SECRETLY_SIGNED_ON: Final = "2026-09-20"
_ENTERED_ON: Final = "2026-10-01"
_RIVAL_SUBMITTED_ON: Final = "2026-10-12"
"""Within the time for recordal, where the law grants one."""
_JUDGED_ON: Final = "2027-06-01"
"""After every time for recordal has ended."""


class Case(Struct, frozen=True):
    """One cell's subject: an assignment or an exclusive licence of one kind of right, under one office's law."""

    office: OfficeId
    kind: Kind
    verb: Verb

    @property
    def name(self) -> str:
        """The name of the case in links and files, such as `us-trade-mark-assign`."""
        return f"{self.office.lower()}-{self.kind.value}-{self.verb}"

    @property
    def candidates(self) -> tuple[Amendment, ...]:
        """The amendments that can affect the case."""
        return ("A", "B", "C") if self.verb == "license" else ("A", "B")

    @property
    def has_madrid_route(self) -> bool:
        """Whether the right can be a Madrid designation. A file states the membership only to deny it."""
        membership = load_profile(self.office).legal.fact("madrid.member")
        return self.kind is Kind.TRADE_MARK and (membership is None or bool(membership.value))


def list_table_offices() -> list[OfficeId]:
    """List the offices whose law is on file. WIPO has no territory, and so no row."""
    return [office for office in sorted(list_offices_with_file()) if office != INTERNATIONAL_BUREAU]


def list_cases(office: OfficeId) -> list[Case]:
    """List the cases for the registers that the office keeps."""
    kinds = load_profile(office).legal.kinds
    return [Case(office, kind, verb) for kind, verb in COLUMNS if kind in kinds]


def format_cell_scenario(case: Case, amendments: Sequence[Amendment], title: str, description: str) -> str:
    """Write the scenario of one cell. With `RIVAL_STEP` it tests "prevails", and without it "binds"."""
    filing, extension = _format_filing(case, "nova", "prevails")
    lines = [
        "ipchain: 1",
        f"title: {quote_if_needed(title)}",
        f"description: {quote_if_needed(description)}",
        *_format_setting([case], amendments, with_wipo=False),
        "steps:",
        f"  - {{id: filing, at: {_FILED_ON} 12:00, {filing}}}",
        f"  - {{id: filing-abroad, {extension}}}",
        *(f"  - {{id: grant, at: {_GRANTED_ON} 12:00, {grant}}}" for grant in _format_grants(case, "nova")),
        f"  - {{id: {DEALING_STEP}, at: {_ENTERED_ON} 12:00, {_format_dealing(case, 'nova', 'prevails')}}}",
        f"  - {{id: {RIVAL_STEP}, at: {_RIVAL_SUBMITTED_ON} 12:00, {_format_secret_assignment(case, 'nova')}}}",
        "ask:",
        f"  legal_effect: {{of: {DEALING_STEP}, at_office: {case.office}, as_of: {_JUDGED_ON}}}",
    ]
    return "\n".join(lines) + "\n"


def name_probe(case: Case, test: Test) -> str:
    """Name the right, and the step with its dealing, that a batch scenario has for this test."""
    return f"{test}-{case.name}"


def name_rival(case: Case) -> str:
    """Name the step with the secret assignment in a batch scenario."""
    return f"rival-{case.name}"


def format_batch_scenario(probes: Sequence[tuple[Case, Test]], amendments: Sequence[Amendment]) -> str:
    """Write one scenario for several tests of one office, each with a right of its own. This saves most of the runs."""
    filings: list[str] = []
    grants: list[str] = []
    dealings = []
    secret_assignments = []
    for case, test in probes:
        right = name_probe(case, test)
        filings += _format_filing(case, right, test)
        grants += _format_grants(case, right)
        dealings.append(f"id: {right}, {_format_dealing(case, right, test)}")
        if test == "prevails":
            secret_assignments.append(f"id: {name_rival(case)}, {_format_secret_assignment(case, right)}")

    steps = (
        *filings,
        f"jump: {_GRANTED_ON}",
        *grants,
        f"jump: {_ENTERED_ON}",
        *dealings,
        f"jump: {_RIVAL_SUBMITTED_ON}",
        *secret_assignments,
        f"jump: {_JUDGED_ON}",
    )
    with_wipo = any(test == "madrid" for _, test in probes)
    lines = [
        "ipchain: 1",
        "title: Harmonisation",
        f"calendar: {_FILED_ON}",
        "duration: 20 s",
        "network: {profile: lan}",
        *_format_setting([case for case, _ in probes], amendments, with_wipo=with_wipo),
        "consensus: {protocol: hub, block_interval: 10 ms}",
        "steps:",
        *(f"  - {{{step}}}" for step in steps),
    ]
    return "\n".join(lines) + "\n"


def _format_setting(cases: Sequence[Case], amendments: Sequence[Amendment], *, with_wipo: bool) -> Iterator[str]:
    """Yield the lines for the offices, the assumed law and the parties."""
    office = cases[0].office
    yield "offices:"
    yield f"  {_ENTRY_OFFICE}: {{name: Meridia, near: EM}}"
    yield f"  {office}: {{}}"
    if with_wipo:
        yield f"  {INTERNATIONAL_BUREAU}: {{}}"

    assumptions: dict[str, str] = {}
    for amendment in amendments:
        path, value = _ASSUMPTIONS[amendment]
        assumptions |= {path.format(kind=case.kind.value): value for case in cases}
    if assumptions:
        yield "assume:"
        yield f"  {office}: {format_inline_mapping(assumptions)}"

    # Only a party from a Madrid member can hold an international registration.
    home = "CH" if with_wipo else _ENTRY_OFFICE
    yield "parties:"
    for party in ("acacia", "baobab", "cedar"):
        yield f"  {party}: {{name: {party.capitalize()} (invented), home: {home}}}"


def _choose_entry_office(test: Test) -> str:
    return INTERNATIONAL_BUREAU if test == "madrid" else _ENTRY_OFFICE


def _format_filing(case: Case, right: str, test: Test) -> tuple[str, str]:
    """Format the two steps that bring the right to the office under test."""
    subject = f"right: {right}, at_office: {_choose_entry_office(test)}"
    sign = f", words: {right.upper()}, nice_classes: [9]" if case.kind is Kind.TRADE_MARK else ""
    route = "madrid" if test == "madrid" else "direct"
    return (
        f"register: {{{subject}, kind: {case.kind.value}, owner: acacia{sign}}}",
        f"extend: {{{subject}, to: [{case.office}], route: {route}}}",
    )


def _format_grants(case: Case, right: str) -> list[str]:
    """Format the step that grants a patent at the office under test. A mark needs none."""
    return [f"grant: {{right: {right}, at_office: {case.office}}}"] if case.kind is Kind.PATENT else []


def _format_dealing(case: Case, right: str, test: Test) -> str:
    terms = f", territory: [{case.office}], exclusive: yes" if case.verb == "license" else ""
    return f"{case.verb}: {{right: {right}, at_office: {_choose_entry_office(test)}, from: acacia, to: baobab{terms}}}"


def _format_secret_assignment(case: Case, right: str) -> str:
    return (
        f"assign: {{right: {right}, at_office: {case.office}, from: acacia, to: cedar, signed: {SECRETLY_SIGNED_ON}}}"
    )
