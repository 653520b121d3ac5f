"""The entries under `steps` and `load`: their values, the table `STEP`, and the ledger request for each step.

Not here: checking times (`times`) and names (`references`), and submitting requests (`ipchain.scenario_driver`).
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from fractions import Fraction
from types import MappingProxyType
from typing import Final, Literal, cast

from ipchain.governance.constitution import Constitution, DecisionKind
from ipchain.governance.motions import (
    AdmitOffice,
    ChangeRules,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.tally import CHOICES
from ipchain.governance.tally import Choice as Choice_acts
from ipchain.identity.confidential import MOST_TEXT_BYTES, buckets_of, stand_in
from ipchain.identity.purposes import KeyRole
from ipchain.names import Micros, OfficeId, PartyId, RightId
from ipchain.rights.legal_profile import Kind, Term
from ipchain.scenario.binding import Choice, Group, Items, Key, OneOf, Scalar
from ipchain.scenario.governance import ALL_DECISIONS, PROPOSE, VOTE, as_stated, rule_from
from ipchain.scenario.reader import Block, Leaf, ProblemReport
from ipchain.scenario.yaml.writing import flow, in_braces


@dataclass(frozen=True, slots=True)
class Register:
    """A right is filed at an office."""

    right: RightId
    kind: Kind
    at_office: OfficeId
    owner: PartyId
    words: str = ""
    nice_classes: tuple[int, ...] = ()
    ipc: tuple[str, ...] = ()
    number: str = ""
    documents: tuple[str, ...] = ()
    priority_of: RightId | None = None


@dataclass(frozen=True, slots=True)
class Extend:
    """A right is extended to further offices, each of which answers for its own register."""

    right: RightId
    at_office: OfficeId
    to: tuple[OfficeId, ...]


@dataclass(frozen=True, slots=True)
class Assign:
    """The owner hands over the right, a share of it, or some of its goods (Nice classes).

    `signed` is the day of the contract (None: the day on which it is handed in); `deal` names what it is a part of.
    """

    right: RightId
    at_office: OfficeId
    assignor: PartyId
    assignee: PartyId
    share: Fraction = Fraction(1)
    part_of: tuple[int, ...] = ()
    documents: tuple[str, ...] = ()
    signed: date | None = None
    deal: str = ""


@dataclass(frozen=True, slots=True)
class License:
    """The owner, or a licensee by sub-licence, allows use in a territory for a term (None: as long as the right).

    `part_of` are the goods (Nice classes, empty: all); `signed` and `deal` are as in `Assign`.
    """

    right: RightId
    at_office: OfficeId
    licensor: PartyId
    licensee: PartyId
    territory: tuple[OfficeId, ...]
    exclusive: bool = False
    term: Term | None = None
    sublicence: bool = False
    part_of: tuple[int, ...] = ()
    signed: date | None = None
    deal: str = ""


@dataclass(frozen=True, slots=True)
class Decide:
    """An office decides an opposition or application. `upheld` ends the right there; else it goes on or is granted."""

    right: RightId
    at_office: OfficeId
    upheld: bool
    grounds: str = ""


@dataclass(frozen=True, slots=True)
class Simple:
    """record, renew, surrender, correct, oppose, freeze: an act on a right, with its grounds and who asks for it."""

    right: RightId
    at_office: OfficeId
    grounds: str = ""
    by: PartyId | None = None


@dataclass(frozen=True, slots=True)
class Certify:
    """An office issues a certificate of the newest entry on a right, from its own copy of the ledger."""

    right: RightId
    at_office: OfficeId


@dataclass(frozen=True, slots=True)
class Verify:
    """An office checks a certificate by itself, without asking the office that issued it."""

    certificate_of: str
    at_office: OfficeId


@dataclass(frozen=True, slots=True)
class Disclose:
    """An office shows the confidential text of an earlier step to others, who check it against their ledger."""

    contents_of: str
    at_office: OfficeId
    to: tuple[OfficeId, ...]


@dataclass(frozen=True, slots=True)
class Query:
    """Read a right from an office's ledger. `latest` makes the read linearizable."""

    right: RightId
    at_office: OfficeId
    latest: bool = False


@dataclass(frozen=True, slots=True)
class Jump:
    """The legal calendar moves on while the network is idle."""

    by: Term


@dataclass(frozen=True, slots=True)
class Propose:
    """An office puts a motion to the consortium; on the ledger the motion is called like the step.

    `open_for_us` is how long votes can be cast; 0: as the rule for this kind of decision says.
    """

    at_office: OfficeId
    content: Content
    open_for_us: Micros = 0


@dataclass(frozen=True, slots=True)
class Vote:
    """Offices cast their ballots on the motion of the step `proposal`, each at its own office, in this order."""

    proposal: str
    ballots: tuple[tuple[OfficeId, Choice_acts], ...]


@dataclass(frozen=True, slots=True)
class RotateKey:
    """An office gets a new key, authorised by the old one."""

    at_office: OfficeId
    role: KeyRole = KeyRole.EVENT


Act = (
    Register
    | Extend
    | Assign
    | License
    | Decide
    | Simple
    | Certify
    | Verify
    | Disclose
    | Query
    | Jump
    | Propose
    | Vote
    | RotateKey
)
Verb = Literal[
    "register", "extend", "assign", "record", "license", "renew", "surrender", "correct", "oppose",
    "freeze", "decide", "certify", "verify", "disclose", "query", "jump", "propose", "vote", "rotate-key",
]  # fmt: skip
Reaches = Literal["submitted", "accepted", "final"]


@dataclass(frozen=True, slots=True)
class Confidential:
    """A confidential text of an entry, and the offices that may read it. `repr` hides the text."""

    readers: tuple[OfficeId, ...]
    text: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class Step:
    """One action. It is due at `at_us`, or when the step `after` has reached the state `reaches`.

    If the file gives neither, `after` is the previous step, and the first step is due at once. With `by_thief`, the
    thief of the office's event key submits it.
    """

    id: str
    verb: Verb
    act: Act
    at_us: Micros | None
    after: str | None
    reaches: Reaches
    say: str
    why: str
    line: int
    confidential: Confidential | None = None
    by_thief: bool = False

    @property
    def readers(self) -> tuple[OfficeId, ...]:
        """Who may read the confidential text that comes with it; empty where there is none."""
        return () if self.confidential is None else self.confidential.readers


@dataclass(frozen=True, slots=True)
class Load:
    """Background traffic: filings of one kind with Poisson arrivals.

    `rate` is in requests per second, exact: per office, or over all offices together when `shared`.
    """

    id: str
    kind: Kind
    rate: Fraction
    at_offices: tuple[OfficeId, ...]
    shared: bool
    from_us: Micros
    until_us: Micros
    line: int


_WITHOUT: Final = frozenset({"certify", "verify", "disclose", "query", "jump", "propose", "vote", "rotate-key"})
"""Verbs that enter nothing on a right."""

_MOST_BUCKETS: Final = buckets_of("x" * MOST_TEXT_BYTES)


def confidential_of(step: Block, report: ProblemReport) -> Confidential | None:
    """The confidential text of a step; None if it is absent or invalid."""
    block = step.block("confidential")
    if block is None:
        return None
    if step.word in _WITHOUT:
        said = f"a step with '{step.word}' enters nothing that could be confidential"
        report.add("E209", step.heads["confidential"], said, "put it beside register, assign or license")
        return None
    if step.get("signed_by", str) == "thief":
        said = "a thief of the event key has no key for confidential texts"
        report.add("E209", step.heads["confidential"], said, "take 'confidential' or 'signed_by' away")
        return None
    readers = tuple(OfficeId(code) for code in dict.fromkeys(block.values("to", str)))
    text, withheld = block.get("text", str), block.get("withheld", int)
    if not {"text", "withheld"} & set(block.heads):
        report.add("E203", block.spot, "it has no text", "write 'text: ...'")
    elif text is not None and (size := len(text.encode())) > MOST_TEXT_BYTES:
        said = f"this text has {size:,} bytes; {MOST_TEXT_BYTES:,} are allowed"
        report.add("E302", block.fields["text"].spot, said, "name a longer document by its digest")
        return None
    elif withheld is not None and not 1 <= withheld <= _MOST_BUCKETS:
        said = f"no text has the length {withheld}"
        report.add("E302", block.fields["withheld"].spot, said, f"write a number from 1 to {_MOST_BUCKETS}")
        return None
    if withheld is not None:
        text = stand_in(withheld)
    return Confidential(readers, text) if readers and text is not None else None


def withheld_text(confidential: Confidential) -> str:
    """The `confidential` group with the padded length in place of the text.

    A simulation depends only on that length, so the written scenario gives the same trace.
    """
    return in_braces({"to": flow(confidential.readers), "withheld": str(buckets_of(confidential.text))})


def deals_of(steps: Iterable[Step]) -> Mapping[str, tuple[str, ...]]:
    """The step ids of each deal, in file order.

    A deal is only a name that its steps share. Each office decides its own entry, so a deal can end half-done.
    """
    found: dict[str, list[str]] = {}
    for step in steps:
        if isinstance(step.act, Assign | License) and step.act.deal:
            found.setdefault(step.act.deal, []).append(step.id)
    return {deal: tuple(ids) for deal, ids in found.items()}


_NEEDED: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {
        "admit-office": ("office",),
        "expel-office": ("office",),
        "suspend-office": ("office",),
        "readmit-office": ("office",),
        "change-weight": ("office", "weight"),
        "change-rules": ("becomes",),
        "upgrade": ("version",),
        "revoke-entry": ("entry",),
    }
)
"""The required keys of each kind of decision."""

_ALSO: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {"change-weight": ("chamber",), "change-rules": ("rule",)}
)
"""The optional keys."""

_OF_ANY: Final = ("at_office", "decision", "open_for")


def propose_of(details: Block, office: OfficeId, constitution: Constitution, report: ProblemReport) -> Propose | None:
    """The proposal, or None where something it needs is missing or wrong."""
    kind = details.get("decision", str)
    if kind is None:
        return None
    _keys(details, kind, report)
    open_for_us = as_stated(details, "open_for", int, report)
    content = _content(details, cast("DecisionKind", kind), constitution, report)
    return Propose(office, content, open_for_us or 0) if content is not None else None


def vote_of(details: Block, report: ProblemReport) -> Vote | None:
    """The ballots in the order of the file, or None where they could not be read."""
    proposal, stated = details.get("proposal", str), details.block("ballots")
    if stated is not None and not stated.heads:
        report.add("E206", details.heads["ballots"], "'ballots' names nobody", "write 'ballots: {EM: yes, RU: no}'")
    if proposal is None or stated is None:
        return None
    ballots = tuple(
        (OfficeId(office), leaf.text)
        for office, leaf in stated.fields.items()
        if isinstance(leaf, Leaf) and leaf.text in CHOICES
    )
    return Vote(proposal, ballots) if ballots else None


def _keys(details: Block, kind: str, report: ProblemReport) -> None:
    """Report missing and irrelevant keys of a motion."""
    for key in _NEEDED[kind]:
        if key not in details.heads:
            field = PROPOSE.field(key)
            meaning = field.meaning.removeprefix(f"for {kind}: ") if field else ""
            report.add("E203", details.fields["decision"].spot, f"'{kind}' needs the key '{key}': {meaning}")
    for key, head in details.heads.items():
        if key not in (*_OF_ANY, *_NEEDED[kind], *_ALSO.get(kind, ())):
            report.add("E209", head, f"'{key}' says nothing about '{kind}'", "take it away")


def _content(details: Block, kind: DecisionKind, constitution: Constitution, report: ProblemReport) -> Content | None:
    if kind == "change-rules":
        return _change_of_rules(details, constitution, report)
    if kind == "upgrade":
        version = details.get("version", str)
        return Upgrade(version) if version is not None else None
    named = details.get("office", str)
    if named is None:
        return None
    office = OfficeId(named)
    match kind:
        case "admit-office":
            return AdmitOffice(office)
        case "expel-office":
            return ExpelOffice(office)
        case "suspend-office":
            return SuspendOffice(office)
        case "readmit-office":
            return ReadmitOffice(office)
        case "change-weight":
            weight, chamber = details.get("weight", int), details.get("chamber", str)
            return ChangeWeight(office, weight, chamber or "weights") if weight is not None else None
        case "revoke-entry":
            return None  # not available yet, already reported


def _change_of_rules(details: Block, constitution: Constitution, report: ProblemReport) -> ChangeRules | None:
    becomes = details.block("becomes")
    if becomes is None:
        return None
    if not becomes.heads:
        report.add("E203", becomes.spot, "it does not say what the rule becomes", "write 'becomes: {quota: 3/4}'")
    named = details.get("rule", str) or ALL_DECISIONS
    kind = "" if named == ALL_DECISIONS else named
    before = constitution.rule_for(cast("DecisionKind", kind)) if kind else constitution.default
    rule = rule_from(becomes, before, constitution.members, report)
    return ChangeRules(
        decision=kind,
        quota_numerator=rule.quota.numerator,
        quota_denominator=rule.quota.denominator,
        quota_of=rule.quota_of,
        more_than=rule.more_than,
        veto=rule.veto,
        period_us=rule.period_us,
    )


_SIMPLE_story: Final = frozenset({"record", "renew", "surrender", "correct", "oppose", "freeze"})


def id_of(block: Block, prefix: str, number: int, taken: set[str]) -> str:
    """The written id, or a generated one such as `step-3`."""
    written = block.get("id", str)
    if written is not None:
        return written
    return generated_id(prefix, number, taken)


def generated_id(prefix: str, number: int, taken: set[str]) -> str:
    """Generate an id that is not in `taken`, and add it there."""
    made = f"{prefix}-{number}"
    while made in taken:
        made += "-x"
    taken.add(made)
    return made


def parse_steps(top: Block, constitution: Constitution, report: ProblemReport) -> tuple[Step, ...]:
    """The valid steps in file order. A motion that changes a rule takes its omitted keys from `constitution`."""
    blocks = [item for item in top.items("steps") if isinstance(item, Block)]
    taken = {written for block in blocks if (written := block.get("id", str)) is not None}
    steps: list[Step] = []
    for number, block in enumerate(blocks, 1):
        name = id_of(block, "step", number, taken)
        act = _act(block, constitution, report)
        if act is None:
            continue
        at_us, after = block.get("at", int), block.get("after", str)
        if at_us is None and after is None and steps:
            after = steps[-1].id
        steps.append(
            Step(
                id=name,
                verb=cast("Verb", block.word),
                act=act,
                at_us=at_us,
                after=after,
                reaches=cast("Reaches", block.get("reaches", str) or "final"),
                say=block.get("say", str) or "",
                why=block.get("why", str) or "",
                line=block.spot.line,
                confidential=confidential_of(block, report),
                by_thief=block.get("signed_by", str) == "thief",
            )
        )
    return tuple(steps)


def load_of(top: Block, offices: tuple[OfficeId, ...], duration_us: Micros) -> tuple[Load, ...]:
    """The background load, between moments inside the run."""
    blocks = [item for item in top.items("load") if isinstance(item, Block)]
    taken = {written for block in blocks if (written := block.get("id", str)) is not None}
    loads = []
    for number, block in enumerate(blocks, 1):
        name = id_of(block, "load", number, taken)
        filing, rate = block.block("register"), block.get("rate", Fraction)
        kind = filing.get("kind", str) if filing else None
        if kind is None or rate is None:
            continue
        until = block.get("until", int)
        loads.append(
            Load(
                id=name,
                kind=Kind(kind),
                rate=rate,
                at_offices=some_offices(block, "at_offices", offices),
                shared="share" in block.heads,
                from_us=block.get("from", int) or 0,
                until_us=duration_us if until is None else until,
                line=block.spot_of("register").line,
            )
        )
    return tuple(loads)


def some_offices(block: Block, key: str, offices: tuple[OfficeId, ...]) -> tuple[OfficeId, ...]:
    """The offices under a key: `all`, one, or a list, without repeats; all if the key is not written."""
    named = block.values(key, str)
    if not named or "all" in named:
        return offices
    return tuple(OfficeId(code) for code in dict.fromkeys(named))


def _act(block: Block, constitution: Constitution, report: ProblemReport) -> Act | None:
    """The act of a step, or None where something it needs was wrong."""
    if block.word == "jump":
        term = block.get("jump", Term)
        return Jump(term) if term is not None else None
    details = block.block(block.word)
    if block.word == "vote":
        return vote_of(details, report) if details else None
    at_office = details.get("at_office", str) if details else None
    if details is None or at_office is None:
        return None
    office = OfficeId(at_office)
    if block.word == "verify":
        issued = details.get("certificate_of", str)
        return Verify(issued, office) if issued is not None else None
    if block.word == "disclose":
        shown, to = details.get("contents_of", str), tuple(OfficeId(code) for code in details.values("to", str))
        return Disclose(shown, office, tuple(dict.fromkeys(to))) if shown is not None and to else None
    if block.word == "propose":
        return propose_of(details, office, constitution, report)
    if block.word == "rotate-key":
        return RotateKey(office, KeyRole(details.get("role", str) or KeyRole.EVENT.value))
    named = details.get("right", str)
    if named is None:
        return None
    right = RightId(named)
    match block.word:
        case "register":
            return _register(details, right, office)
        case "extend":
            to = tuple(OfficeId(code) for code in details.values("to", str))
            return Extend(right, office, to) if to else None
        case "assign":
            return _assign(details, right, office)
        case "license":
            return _license(details, right, office)
        case "decide":
            upheld = details.get("upheld", bool)
            return None if upheld is None else Decide(right, office, upheld, details.get("grounds", str) or "")
        case "certify":
            return Certify(right, office)
        case "query":
            return Query(right, office, details.get("latest", bool) or False)
        case word if word in _SIMPLE_story:
            by = details.get("by", str)
            return Simple(right, office, details.get("grounds", str) or "", PartyId(by) if by is not None else None)
        case _:
            return None  # a verb that is not available yet, already reported


def _register(details: Block, right: RightId, office: OfficeId) -> Register | None:
    kind, owner, priority = details.get("kind", str), details.get("owner", str), details.get("priority_of", str)
    if kind is None or owner is None:
        return None
    return Register(
        right=right,
        kind=Kind(kind),
        at_office=office,
        owner=PartyId(owner),
        words=details.get("words", str) or "",
        nice_classes=details.values("nice_classes", int),
        ipc=details.values("ipc", str),
        number=details.get("number", str) or "",
        documents=details.values("documents", str),
        priority_of=RightId(priority) if priority is not None else None,
    )


def _assign(details: Block, right: RightId, office: OfficeId) -> Assign | None:
    sides = _sides(details)
    if sides is None:
        return None
    share = details.get("share", Fraction)
    return Assign(
        right=right,
        at_office=office,
        assignor=sides[0],
        assignee=sides[1],
        share=Fraction(1) if share is None else share,
        part_of=details.values("part_of", int),
        documents=details.values("documents", str),
        signed=details.get("signed", date),
        deal=details.get("deal", str) or "",
    )


def _license(details: Block, right: RightId, office: OfficeId) -> License | None:
    sides = _sides(details)
    territory = tuple(OfficeId(code) for code in details.values("territory", str))
    if sides is None or not territory:
        return None
    return License(
        right=right,
        at_office=office,
        licensor=sides[0],
        licensee=sides[1],
        territory=territory,
        exclusive=details.get("exclusive", bool) or False,
        term=details.get("term", Term),
        sublicence=details.get("sublicence", bool) or False,
        part_of=details.values("part_of", int),
        signed=details.get("signed", date),
        deal=details.get("deal", str) or "",
    )


def _sides(details: Block) -> tuple[PartyId, PartyId] | None:
    giver, taker = details.get("from", str), details.get("to", str)
    return (PartyId(giver), PartyId(taker)) if giver is not None and taker is not None else None


KINDS: Final = OneOf(
    "kind of right",
    {
        Kind.TRADE_MARK.value: "a sign for goods and services",
        Kind.PATENT.value: "an invention",
        Kind.DESIGN.value: "the look of a product",
        Kind.UTILITY_MODEL.value: "a small invention, with less examination",
        Kind.GEOGRAPHICAL_INDICATION.value: "a geographical indication; no office that comes with ipchain keeps it yet",
        Kind.PLANT_VARIETY.value: "a plant variety; no office that comes with ipchain keeps it yet",
    },
)
_RIGHT: Final = Key("right", Scalar("right"), "the right this is about", required=True)
_AT_OFFICE: Final = Key("at_office", Scalar("office"), "the office that is asked", required=True)
_SIGNING: Final = {
    "event": "signs entries, and holds from the next block on",
    "consensus": "signs votes, and holds from the next epoch on; under 'hub' it cannot change",
}
KEY_ROLE: Final = Key("role", OneOf("key of an office", _SIGNING), "which of its keys", default="event")
_CHANGED_ROLE: Final = Key(
    "role",
    OneOf(
        "key that changes", {**_SIGNING, "recovery": "replaces and revokes the others, once they are lost or stolen"}
    ),
    "which of its keys",
    default="event",
)
_LATEST: Final = Key(
    "latest",
    Scalar("yes-no"),
    "the office makes sure first that its copy has everything final; cut off, it waits",
    default="no",
)
_DOCUMENTS: Final = Key("documents", Items(Scalar("text")), "documents handed in with it", default="none")
_SIGNED: Final = Key("signed", Scalar("date"), "the day of the contract", default="the day it is handed in")
_DEAL: Final = Key("deal", Scalar("name"), "the deal it is a part of: all its steps, or none", default="none")
_GROUNDS: Final = Key("grounds", Scalar("text"), "the reasons given", default="none")
_BY: Final = Key("by", Scalar("party"), "the party that asks for it", default="the owners of record")
_FORMAT: Final = Key("format", Scalar("text"), "the format of the certificate", later=True)
_MEMBER: Final = (Key("office", Scalar("office"), "the office this is about", required=True),)

_SIMPLE: Final = (_RIGHT, _AT_OFFICE, _GROUNDS, _BY)

STEP: Final = Choice(
    "step",
    "action",
    "A step has exactly one action, for example register, assign, license, verify.",
    common=(
        Key("id", Scalar("name"), "the name other places use for this step", default="its number"),
        Key("at", Scalar("duration"), "when it is due, counted from the start"),
        Key("after", Scalar("step"), "the step it waits for", default="the step before"),
        Key(
            "reaches",
            OneOf(
                "mark of a step",
                {
                    "submitted": "the earlier step was handed in",
                    "accepted": "the office took the earlier step in",
                    "final": "the earlier step is decided",
                },
            ),
            "what the earlier step must have reached",
            default="final",
        ),
        Key(
            "signed_by",
            OneOf(
                "who signs",
                {"office": "the office itself", "thief": "whoever stole its event key, in a fault of the kind 'key'"},
            ),
            "who hands it in for the office",
            default="office",
        ),
        Key("say", Scalar("text"), "the caption in the report", default="a generated sentence"),
        Key("why", Scalar("text"), "the legal basis", default="none"),
        Key(
            "confidential",
            Group(
                "confidential",
                (
                    Key("to", Items(Scalar("office")), "the offices that may read it, and no others", required=True),
                    Key("text", Scalar("text"), "the text, of at most 2,000 bytes; no file of a run shows it"),
                    Key("withheld", Scalar("whole"), "in place of the text in a run's own files: its length, 1 to 8"),
                ),
                exclusive=(("text", "withheld"),),
            ),
            "a text entered with it that only some offices may read",
            default="none",
        ),
    ),
    words=(
        Key(
            "register",
            Group(
                "register",
                (
                    Key("right", Scalar("new-right"), "a new name for the right", required=True),
                    Key("kind", KINDS, "the kind of right", required=True),
                    _AT_OFFICE,
                    Key("owner", Scalar("party"), "the first owner", required=True),
                    Key("words", Scalar("text"), "the words of a mark, or a title", default="none"),
                    Key("nice_classes", Items(Scalar("nice-class")), "classes of goods, 1 to 45", default="none"),
                    Key("ipc", Items(Scalar("text")), "symbols of the patent classification", default="none"),
                    Key("number", Scalar("text"), "the application number (WIPO ST.13)", default="drawn"),
                    _DOCUMENTS,
                    Key("priority_of", Scalar("right"), "the earlier right whose priority is claimed"),
                ),
            ),
            "a right is filed at an office",
        ),
        Key(
            "extend",
            Group(
                "extend",
                (
                    _RIGHT,
                    _AT_OFFICE,
                    Key("to", Items(Scalar("office")), "the further offices, each of which answers", required=True),
                ),
            ),
            "a right is extended to further offices",
        ),
        Key(
            "assign",
            Group(
                "assign",
                (
                    _RIGHT,
                    _AT_OFFICE,
                    Key("from", Scalar("party"), "who gives the right away", required=True),
                    Key("to", Scalar("party"), "the new owner", required=True),
                    Key("share", Scalar("share"), "the part that changes hands", default="100 %"),
                    Key("part_of", Items(Scalar("nice-class")), "only these Nice classes", default="all goods"),
                    _DOCUMENTS,
                    _SIGNED,
                    _DEAL,
                ),
            ),
            "a right, or a part of it, gets a new owner",
        ),
        Key(
            "license",
            Group(
                "license",
                (
                    _RIGHT,
                    _AT_OFFICE,
                    Key("from", Scalar("party"), "who allows the use", required=True),
                    Key("to", Scalar("party"), "who may use it", required=True),
                    Key("territory", Items(Scalar("office")), "where, as office codes", required=True),
                    Key("exclusive", Scalar("yes-no"), "nobody else may get one there", default="no"),
                    Key("term", Scalar("legal-term"), "how long", default="as long as the right"),
                    Key("sublicence", Scalar("yes-no"), "the licensee may license further", default="no"),
                    Key("part_of", Items(Scalar("nice-class")), "only these Nice classes", default="all goods"),
                    _SIGNED,
                    _DEAL,
                ),
            ),
            "the owner allows somebody to use the right",
        ),
        Key(
            "record",
            Group("record", (_RIGHT, _AT_OFFICE)),
            "an office notes in its own register who bought a right at another office",
        ),
        Key("renew", Group("renew", _SIMPLE), "a right is kept up for a further term"),
        Key("surrender", Group("surrender", _SIMPLE), "a right is given up"),
        Key("correct", Group("correct", _SIMPLE), "an entry is corrected"),
        Key("oppose", Group("oppose", _SIMPLE), "somebody objects to a right"),
        Key("freeze", Group("freeze", _SIMPLE), "dealings with a right are stopped, such as by a court"),
        Key(
            "decide",
            Group(
                "decide",
                (
                    _RIGHT,
                    _AT_OFFICE,
                    Key("upheld", Scalar("yes-no"), "yes ends the right there, no lets it go on", required=True),
                    _GROUNDS,
                ),
            ),
            "an office decides an opposition or an application",
        ),
        Key("certify", Group("certify", (_RIGHT, _AT_OFFICE, _FORMAT)), "an office issues a certificate of the entry"),
        Key(
            "verify",
            Group(
                "verify",
                (
                    Key("certificate_of", Scalar("step"), "the step that issued the certificate", required=True),
                    _AT_OFFICE,
                    _FORMAT,
                ),
            ),
            "an office checks a certificate by itself",
        ),
        Key(
            "disclose",
            Group(
                "disclose",
                (
                    Key("contents_of", Scalar("step"), "the step with the confidential text", required=True),
                    Key("at_office", Scalar("office"), "the office that shows it", required=True),
                    Key("to", Items(Scalar("office")), "the offices that are shown it, and check it", required=True),
                ),
            ),
            "an office shows a confidential text to others, who check that it is the right one",
        ),
        Key(
            "query",
            Group("query", (_RIGHT, _AT_OFFICE, _LATEST)),
            "an office is asked what its copy of the ledger says",
        ),
        Key("jump", Scalar("legal-term"), "the legal calendar moves on while the network is idle"),
        Key("propose", PROPOSE, "an office proposes a decision of the consortium"),
        Key("vote", VOTE, "the offices vote on a proposal"),
        Key(
            "join",
            Group("join", _MEMBER),
            "an office becomes a member; by a vote: 'propose' with 'admit-office'",
            later=True,
        ),
        Key(
            "leave",
            Group("leave", _MEMBER),
            "an office leaves the consortium; by a vote: 'propose' with 'expel-office'",
            later=True,
        ),
        Key(
            "rotate-key",
            Group("rotate-key", (_AT_OFFICE, _CHANGED_ROLE)),
            "an office gets a new key; the old one agrees",
        ),
        Key("upgrade", Group("upgrade", _MEMBER), "an office gets a new version", later=True),
    ),
    exclusive=(("at", "after"),),
)

RESULTS: Final = OneOf(
    "result of a vote",
    {"adopted": "enough votes", "rejected": "too few votes, or a veto", "lapsed": "no result in time"},
)

_ENTRY_ENDS: Final = ("final", "refused", "pending")

OUTCOMES: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {
        "register": _ENTRY_ENDS,
        "extend": ("accepted", "refused", "partly", "pending"),
        "assign": _ENTRY_ENDS,
        "record": _ENTRY_ENDS,
        "license": _ENTRY_ENDS,
        "renew": _ENTRY_ENDS,
        "surrender": _ENTRY_ENDS,
        "correct": _ENTRY_ENDS,
        "oppose": _ENTRY_ENDS,
        "freeze": _ENTRY_ENDS,
        "decide": _ENTRY_ENDS,
        "certify": ("issued", "refused"),
        "verify": ("valid", "invalid", "refused"),
        "disclose": ("valid", "invalid", "refused"),
        "query": ("answered", "refused"),
        "jump": ("jumped",),
        "propose": ("final", "refused"),
        "vote": (*RESULTS.words, "refused"),
        "rotate-key": ("final", "refused"),
    }
)
"""How a step with this verb can end."""

OUTCOME_WORDS: Final = OneOf(
    "way for a step to end",
    {
        "final": "the entry stands on the ledger",
        "refused": "it changed nothing; the reason is on record",
        "pending": "it stands, and a further decision is needed",
        "accepted": "every office that was asked took the right",
        "partly": "some of the offices that were asked took the right",
        "issued": "the certificate was issued",
        "valid": "the certificate, or the text that was shown, is in order",
        "invalid": "the certificate, or the text that was shown, is not in order",
        "answered": "the office answered",
        "jumped": "the legal calendar moved",
        **RESULTS.words,
    },
)
