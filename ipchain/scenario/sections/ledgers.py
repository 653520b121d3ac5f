"""The keys `ledgers` and `links`: which ledgers a scenario has, and how they are joined.

Not here: which ledger a step, fault or check belongs to (`placement`), and the scenario of one ledger (`parts`).
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, Literal

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.governance.constitution import DecisionKind
from ipchain.governance.fit import Test
from ipchain.names import MINUTE, SECOND, Micros, OfficeId
from ipchain.problems import has_errors, truncate
from ipchain.rights.clauses import EDITION_2027
from ipchain.rights.neighbours import SHARES
from ipchain.scenario.data.offices import OfficeProfile
from ipchain.scenario.reading.binding import (
    ByForm,
    Context,
    Group,
    Key,
    ListOf,
    OneOf,
    Scalar,
    build,
    with_defaults,
    write_fields,
)
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport
from ipchain.scenario.sections.consensus import CONSENSUS, MODEL_WORDS, Consensus, consensus_lines
from ipchain.scenario.sections.following import FOLLOWS, Follows
from ipchain.scenario.sections.governance import GOVERNANCE, GOVERNANCE_WORDS, Governance, governance_lines
from ipchain.scenario.sections.identities import ROLE
from ipchain.scenario.sections.network import Network, delays_between
from ipchain.scenario.sections.steps import with_ids
from ipchain.scenario.yaml.writing import Line, entry_lines, format_inline_list, quoted
from ipchain.structs import replaceable
from ipchain.suggestions import did_you_mean, format_short_list

MOST_LEDGERS: Final = 32
MOST_RELAYERS: Final = 16
LEAST_HEARD_WITHIN_US: Final[Micros] = 15 * SECOND
"""Beside the blocks: the first elections, and the relayers' looks."""


@replaceable
class Ledger(Struct, frozen=True):
    """One consortium among several. `offices` are in the order of the scenario's `offices`."""

    name: str
    offices: tuple[OfficeId, ...]
    consensus: Consensus
    governance: Governance
    is_registry: bool = False

    @property
    def quorum(self) -> int:
        """How many of its first members must confirm a block."""
        return MODELS[self.consensus.model].quorum(len(self.consensus.members))


@replaceable
class LedgerLink(Struct, frozen=True):
    """Two ledgers that take each other's packets. `signatures` is None for the default of `needed`.

    `notaries` are those of both ledgers; each signs for the ledgers that it sits on.
    """

    id: str
    between: tuple[str, ...]
    proof: Literal["members", "notaries", "hash-lock"] = "members"
    signatures: int | None = None
    relayers: int = 2
    expires_us: Micros = 2 * MINUTE
    line: int = 0
    notaries: tuple[OfficeId, ...] = ()
    heard_within_us: Micros = 0

    def signers_of(self, sender: Ledger) -> tuple[OfficeId, ...]:
        """Who signs for this ledger at the start, in the order of their codes."""
        return tuple(sorted({*self.notaries} & {*sender.offices} if self.notaries else sender.consensus.members))

    def needed(self, model: str, signers: int) -> int:
        """How many of so many signers must sign for a ledger with this consensus model."""
        return self.signatures or (signers // 2 + 1 if self.notaries else MODELS[model].quorum(signers))

    follows: tuple[Follows, ...] = ()
    shares: tuple[str, ...] = SHARES

    def followed_by(self, ledger: str) -> tuple[tuple[DecisionKind, Test], ...]:
        """The kinds of decision of the other end that this ledger follows, each with its test."""
        return tuple((kind, one.test) for one in self.follows if one.ledger == ledger for kind in one.decisions)

    def peer_of(self, ledger: str) -> str:
        """The ledger at the other end."""
        first, second = self.between
        return second if ledger == first else first


def link_between(links: Iterable[LedgerLink], one: str, other: str) -> LedgerLink | None:
    """The link that joins two ledgers; there is at most one."""
    return next((link for link in links if set(link.between) == {one, other}), None)


LEDGER: Final = Group(
    "ledger",
    (
        Key(
            "offices",
            ListOf(Scalar("office")),
            "the codes of its offices; who they are stands once, under the scenario's 'offices'",
            required=True,
        ),
        Key(
            "consensus",
            ByForm(single=MODEL_WORDS, group=CONSENSUS),
            "how its offices order it",
            default="the scenario's",
        ),
        Key(
            "governance",
            ByForm(single=GOVERNANCE_WORDS, group=GOVERNANCE),
            "how its offices decide about themselves",
            default="the scenario's",
        ),
        ROLE,
    ),
)

LINK: Final = Group(
    "link between ledgers",
    with_defaults(
        LedgerLink,
        Key("id", Scalar("name"), "the name other places use for this link", default="its number"),
        Key("between", ListOf(Scalar("ledger"), least=2), "the two ledgers", required=True),
        Key(
            "proof",
            OneOf(
                "kind of proof",
                {
                    "members": "enough members of the sending ledger have signed",
                    "notaries": "enough of the sending ledger's 'notaries' have signed",
                    "hash-lock": "titles move by a secret and the clock, and can double; all else as under 'members'",
                },
            ),
            "what the receiving ledger believes",
            always=True,
        ),
        Key("notaries", ListOf(Scalar("office"), unique=True), "the offices of both ledgers that sign", default="none"),
        Key(
            "signatures",
            Scalar("whole"),
            "how many members or notaries of the sending ledger must sign",
            default="the quorum of its consensus; most of its notaries",
        ),
        Key("relayers", Scalar("whole"), "how many carry its packets; one that works is enough", always=True),
        Key("expires", Scalar("duration"), "how long a packet is valid, by the receiver's ledger time", always=True),
        Key(
            "heard_within",
            Scalar("duration"),
            "a link that hears nothing for so long sleeps, until a motion reopens it",
            default="never",
        ),
        FOLLOWS,
        Key(
            "shares",
            ListOf(
                OneOf(
                    "part of a record",
                    {
                        "title": "owners, goods and words",
                        "parts": "each register's state, orders, challenges and uses",
                        "licences": "licences and their ends",
                        "interests": "pledges, seizures and insolvencies",
                        "dealings": "the deals with their dates, corrections, and certified goods",
                        "deposits": "the fingerprints of all deposits, and the rights that have one",
                    },
                ),
                least=0,
                unique=True,
            ),
            "what the two ledgers publish of a right that both have, and of deposits",
            default="everything",
            since=EDITION_2027,
        ),
    ),
    value=LedgerLink,
)


def check_name(leaf: Leaf, noun: str, known: Collection[str], report: ProblemReport) -> bool:
    """True if the leaf names a ledger or link that exists; else report it (E412)."""
    if leaf.text in known:
        return True
    note = did_you_mean(leaf.text, known) or (
        f"write one of {format_short_list(known)}" if known else f"add it under '{noun}s'"
    )
    report.add("E412", leaf.spot, f"there is no {noun} '{truncate(leaf.text)}'", note)
    return False


def parse_seats(
    top: ParsedMapping, offices: Sequence[OfficeId], report: ProblemReport
) -> dict[str, tuple[OfficeId, ...]]:
    """The offices of each ledger. Every office sits on at least one."""
    group = top.block("ledgers") or ParsedMapping(top.position_of("ledgers"))
    if len(group.key_positions) < 2:
        said = "'ledgers' needs at least two ledgers"
        report.add("E206", group.spot, said, "add another, or take 'ledgers' away: a scenario has one ledger")
    elif len(group.key_positions) > MOST_LEDGERS:
        said = f"{len(group.key_positions):,} ledgers are more than {MOST_LEDGERS}"
        report.add("E302", group.spot, said, "write fewer")
    seats: dict[str, tuple[OfficeId, ...]] = {}
    for name, block in group.fields.items():
        assert isinstance(block, ParsedMapping)
        # Each ledger gets a folder of its name, and some file systems do not tell capitals from small letters.
        if twin := next((other for other in seats if other.casefold() == name.casefold()), None):
            said = f"'{name}' and '{twin}' differ only in capitals"
            report.add("E408", group.key_positions[name], said, "give one of the two another name")
        seen: set[str] = set()
        for leaf in block.items("offices"):
            assert isinstance(leaf, Leaf)
            if leaf.text in seen:
                report.add("E408", leaf.spot, f"the office '{leaf.text}' stands twice", "take one of the two away")
            seen.add(leaf.text)
        seats[name] = tuple(office for office in offices if office in seen)
    idle = [office for office in offices if not any(office in seated for seated in seats.values())]
    if idle and len(seats) > 1 and not has_errors(report.problems):
        said = f"{format_short_list(idle)} {'sits' if len(idle) == 1 else 'sit'} on no ledger"
        report.add("E409", group.spot, said, f"add {idle[0]} to the 'offices' of a ledger, or take it away")
    return seats


def parse_links(top: ParsedMapping, ledgers: Collection[str], context: Context) -> tuple[LedgerLink, ...]:
    """The valid links in file order."""
    report = context.report
    links: list[LedgerLink] = []
    for name, block in with_ids(top.blocks("links"), "link"):
        link: LedgerLink | None = build(LINK, block, context, id=name, line=block.position_of("between").line)
        ends = [leaf for leaf in block.items("between") if isinstance(leaf, Leaf)]
        unknown = [leaf for leaf in ends if not check_name(leaf, "ledger", ledgers, report)]
        if link is None or unknown:
            continue
        if len(ends) != 2 or ends[0].text == ends[1].text:
            said = "a link joins two different ledgers"
            report.add("E409", ends[-1].spot, said, "name two ledgers, and write another link for each further pair")
        elif earlier := link_between(links, *link.between):
            said = f"'{earlier.id}' in line {earlier.line} joins these ledgers already, in both directions"
            report.add("E408", block.position_of("between"), said, "take one of the two away")
        elif earlier := next((one for one in links if one.id == link.id), None):
            said = f"the id '{link.id}' stands twice; line {earlier.line} has it already"
            report.add("E408", block.fields["id"].spot, said, "give one of the two another id")
        elif not 1 <= link.relayers <= MOST_RELAYERS:
            said = f"a link has from 1 to {MOST_RELAYERS} relayers"
            report.add("E302", block.fields["relayers"].spot, said, "write 2; a 'relay' fault can silence them")
        else:
            links.append(link)
    return tuple(links)


def block_time_us(ledger: Ledger, profiles: Iterable[OfficeProfile], network: Network) -> Micros:
    """How long a block of this ledger takes without faults: its interval, and its messages on the slowest line."""
    consensus = ledger.consensus
    members = [office for office in profiles if office.code in consensus.members]
    slowest_us = max(delays_between(members, network).values(), default=0)
    return consensus.settings.block_interval_us + MODELS[consensus.model].delays_for(len(members)) * slowest_us


def check_links(
    top: ParsedMapping,
    links: Sequence[LedgerLink],
    ledgers: Mapping[str, Ledger],
    block_times_us: Mapping[str, Micros],
    report: ProblemReport,
) -> None:
    """Report a link over which nothing can cross (E609)."""
    for link, block in zip(links, top.blocks("links"), strict=True):
        smallest = min(link.between, key=lambda name: len(link.signers_of(ledgers[name])))
        members = len(link.signers_of(ledgers[smallest]))
        _check_notaries(block, link, ledgers, report)
        if members and link.signatures is not None and not 1 <= link.signatures <= members:
            has_others = bool(ledgers[smallest].governance.constitution.non_validators)
            who = "notaries" if link.notaries else "validators" if has_others else "members"
            said = (
                f"the proof asks for {link.signatures} signatures, and '{smallest}' has {members} {who}"
                if link.signatures
                else "a proof without a signature proves nothing"
            )
            note = f"write a number from 1 to {members}, or take 'signatures' away"
            report.add("E609", block.fields["signatures"].spot, said, note)
        slowest = max(link.between, key=block_times_us.__getitem__)
        block_us = -(-block_times_us[slowest] // 1000) * 1000
        if link.expires_us <= block_us:
            spot = block.fields["expires"].spot if "expires" in block.fields else block.position_of("between")
            said = f"packets expire after {format_duration(link.expires_us)}, and one block of '{slowest}' takes "
            note = f"write 'expires: {format_duration(max(2 * MINUTE, 10 * block_us))}'"
            report.add("E609", spot, said + format_duration(block_us), note)
        least_us = LEAST_HEARD_WITHIN_US + 4 * block_us
        if "heard_within" in block.fields and link.heard_within_us < least_us:
            said = f"the link would sleep without any fault: a heartbeat and its answer can take {format_duration(least_us)}"
            report.add("E609", block.fields["heard_within"].spot, said, f"write at least '{format_duration(least_us)}'")


def _check_notaries(
    block: ParsedMapping, link: LedgerLink, ledgers: Mapping[str, Ledger], report: ProblemReport
) -> None:
    """A link has notaries exactly under `proof: notaries`, on both its ledgers and on no other."""
    ends = [ledgers[name] for name in link.between]
    if link.proof != "notaries":
        if link.notaries:
            said = f"'notaries' has no meaning under 'proof: {link.proof}'"
            report.add("E209", block.key_positions["notaries"], said, "write 'proof: notaries', or take it away")
        return
    if not link.notaries:
        note = f"write 'notaries: {format_inline_list(sorted({office for end in ends for office in end.offices[:3]}))}'"
        report.add("E203", block.fields["proof"].spot, "the link does not say who its notaries are", note)
        return
    for leaf in block.items("notaries"):
        if isinstance(leaf, Leaf) and not any(leaf.text in end.offices for end in ends):
            said = f"{leaf.text} sits on neither ledger of the link, so it cannot see what leaves"
            report.add("E413", leaf.spot, said, f"name an office of '{ends[0].name}' or '{ends[1].name}'")
    for end in ends:
        if not link.signers_of(end):
            said = f"no notary sits on '{end.name}', so nobody can sign its packets and answers"
            report.add("E609", block.fields["notaries"].spot, said, f"add {end.offices[0]}")


def model_lines(ledger: Ledger) -> dict[str, list[Line]]:
    """The lines of a ledger's `consensus` and `governance`, as they would stand at the top of a file."""
    return {
        "consensus": list(consensus_lines(ledger.consensus, len(ledger.offices))),
        "governance": list(governance_lines(ledger.governance)),
    }


def ledger_lines(
    ledgers: Iterable[Ledger], links: Sequence[LedgerLink], inherited: Collection[tuple[str, str]] = ()
) -> Iterator[Line]:
    """The ledgers and links as lines of a scenario file, without the keys `inherited`, each with its ledger."""
    yield Line("ledgers:", "ledgers")
    for ledger in ledgers:
        path = f"ledgers.{ledger.name}"
        yield Line(f"  {quoted(ledger.name)}:", path)
        yield Line(f"    offices: {format_inline_list(ledger.offices)}", f"{path}.offices")
        if ledger.is_registry:
            yield Line("    role: registry", f"{path}.role")
        for key, lines in model_lines(ledger).items():
            for line in () if (key, ledger.name) in inherited else lines:
                yield replace(line, text=f"    {line.text}", path=line.path and f"{path}.{line.path}")
    yield Line("links:" if links else "links: []")
    for link in links:
        yield from entry_lines(write_fields(LINK.fields, link), link.line)
