"""The steps of the consortium itself: motions, votes, keys, stores, upgrades and refoundings."""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final, cast

from msgspec import Struct

from ipchain.governance.constitution import Constitution, DecisionKind
from ipchain.governance.link_changes import LinkChange
from ipchain.governance.motions import (
    AdmitOffice,
    ChangeRules,
    ChangeRulesWithQuorum,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.tally import Choice as BallotChoice
from ipchain.identity.purposes import KeyRole
from ipchain.names import Micros, OfficeId
from ipchain.rights.clauses import EDITION_2027
from ipchain.scenario.reading.binding import (
    Context,
    Fields,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    dataclass_key,
    read_fields,
    read_value,
)
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.governance import ALL_DECISIONS, OPEN_FOR, PROPOSE, rule_from
from ipchain.scenario.sections.link_motions import ABOUT_A_LINK, draft
from ipchain.scenario.sections.settings import proposed_settings, read_schema
from ipchain.scenario.sections.steps.word import AT_OFFICE, StepWord
from ipchain.structs import replaceable


@replaceable
class Propose(Struct, frozen=True):
    """An office puts a motion to the consortium; on the ledger the motion is called like the step.

    `open_for_us` is how long votes can be cast; 0: as the rule for this kind of decision says.
    """

    at_office: OfficeId
    content: Content
    open_for_us: Micros = 0


@replaceable
class Vote(Struct, frozen=True):
    """Offices cast their ballots on the motion of the step `proposal`, each at its own office, in this order."""

    proposal: str
    ballots: tuple[tuple[OfficeId, BallotChoice], ...]


@replaceable
class RotateKey(Struct, frozen=True):
    """An office gets a new key, authorised by the old one."""

    at_office: OfficeId
    role: KeyRole = KeyRole.EVENT


@replaceable
class NewStore(Struct, frozen=True):
    """An office that lost its store or its votes gets a new consensus key and an empty store."""

    at_office: OfficeId


@replaceable
class UpgradeOffice(Struct, frozen=True):
    """An office learns to read the schemas up to `version`. Until its first such step it reads only older ones."""

    at_office: OfficeId
    version: int


@replaceable
class Refound(Struct, frozen=True):
    """An office uses the emergency clause: the ledger goes on with these members."""

    at_office: OfficeId
    members: tuple[OfficeId, ...]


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

_OF_A_LINK: Final = ("notaries", "signatures")

_OF_ANY: Final = ("at_office", "decision", "open_for")


def _read_propose(details: ParsedMapping, context: Context) -> Propose | None:
    office, kind = details.get("at_office", str), details.get("decision", str)
    if office is None or kind is None:
        return None
    assert context.constitution is not None
    if about := [key for key in ABOUT_A_LINK if key in details.key_positions and kind == "upgrade"]:
        name = details.get(about[0], str)
        _keys(details, kind, about[:1], context.report)
        period_us = read_value(OPEN_FOR, details, context) or 0
        return None if name is None else Propose(OfficeId(office), draft(about[0], name), period_us)
    open_for_us = read_value(OPEN_FOR, details, context) or 0
    if kind == "upgrade" and {"link", *_OF_A_LINK} & details.key_positions.keys():
        changed = [key for key in _OF_A_LINK if key in details.key_positions] or ["signatures"]
        _keys(details, kind, ("link", *changed), context.report)
        change = read_fields([key for key in PROPOSE.fields if key.key in {"link", *changed}], details, context)
        return (
            Propose(OfficeId(office), Upgrade(LinkChange(**change).version), open_for_us) if "link" in change else None
        )
    if kind == "upgrade" and (named := [key for key in ("endorse", "from_block") if key in details.key_positions]):
        _keys(details, kind, named if "endorse" in named else ("version", *named), context.report)
        settings = proposed_settings(details, context)
        return None if settings is None else Propose(OfficeId(office), Upgrade(settings.version), open_for_us)
    _keys(details, kind, _NEEDED[kind], context.report)
    content = _content(details, cast("DecisionKind", kind), context.constitution, context.report)
    return Propose(OfficeId(office), content, open_for_us) if content is not None else None


def _check_vote(fields: Fields, details: ParsedMapping, context: Context) -> None:
    ballots = details.block("ballots")
    if ballots is not None and not ballots.key_positions:
        context.report.add(
            "E206", details.key_positions["ballots"], "'ballots' names nobody", "write 'ballots: {EM: yes, RU: no}'"
        )
    if not fields.get("ballots"):
        fields.pop("ballots", None)


def _keys(details: ParsedMapping, kind: str, needed: Sequence[str], report: ProblemReport) -> None:
    """Report missing and irrelevant keys of a motion."""
    for key in needed:
        if key not in details.key_positions:
            field = PROPOSE.field(key)
            meaning = field.meaning.removeprefix(f"for {kind}: ") if field else ""
            report.add("E203", details.fields["decision"].spot, f"'{kind}' needs the key '{key}': {meaning}")
    for key, head in details.key_positions.items():
        if key not in (*_OF_ANY, *needed, *_ALSO.get(kind, ())):
            report.add("E209", head, f"'{key}' says nothing about '{kind}'", "take it away")


def _content(
    details: ParsedMapping, kind: DecisionKind, constitution: Constitution, report: ProblemReport
) -> Content | None:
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


def _change_of_rules(details: ParsedMapping, constitution: Constitution, report: ProblemReport) -> ChangeRules | None:
    becomes = details.block("becomes")
    if becomes is None:
        return None
    if not becomes.key_positions:
        report.add("E203", becomes.spot, "it does not say what the rule becomes", "write 'becomes: {quota: 3/4}'")
    named = details.get("rule", str) or ALL_DECISIONS
    kind = "" if named == ALL_DECISIONS else named
    before = constitution.rule_for(cast("DecisionKind", kind)) if kind else constitution.default
    rule = rule_from(becomes, before, constitution.members, report)
    values = (kind, *rule.quota.as_integer_ratio(), rule.quota_of, rule.more_than, rule.veto, rule.period_us)
    if rule.present or before.present:
        return ChangeRulesWithQuorum(*values, rule.present.as_integer_ratio())
    return ChangeRules(*values)


_SIGNING: Final = {
    "event": "signs entries, and holds from the next block on",
    "consensus": "signs votes, and holds from the next epoch on; under 'hub' it cannot change",
}
KEY_ROLE: Final = Key("role", OneOf("key of an office", _SIGNING, value=KeyRole), "which of its keys")
_CHANGED_ROLE: Final = Key(
    "role",
    OneOf(
        "key that changes",
        {**_SIGNING, "recovery": "replaces and revokes the others, once they are lost or stolen"},
        value=KeyRole,
    ),
    "which of its keys",
)
_MEMBER: Final = (Key("office", Scalar("office"), "the office this is about", required=True),)

RESULTS: Final = OneOf(
    "result of a vote",
    {"adopted": "enough votes", "rejected": "too few votes, or a veto", "lapsed": "no result in time"},
)


MEMBERS: Final = (
    StepWord(
        Key("propose", PROPOSE, "an office proposes a decision of the consortium", read=_read_propose),
        outcomes=("final", "refused"),
    ),
    StepWord(
        dataclass_key(
            "vote",
            Vote,
            "the offices vote on a proposal",
            Key("proposal", Scalar("step"), "the step that proposed it", required=True),
            Key(
                "ballots",
                MappingOf(
                    Scalar("office"), OneOf("ballot", {"yes": "in favour", "no": "against", "abstain": "neither"})
                ),
                "who votes how",
                required=True,
            ),
            check=_check_vote,
        ),
        outcomes=(*RESULTS.words, "refused"),
    ),
    StepWord(
        Key(
            "join",
            Group("join", _MEMBER),
            "an office becomes a member; by a vote: 'propose' with 'admit-office'",
            unavailable=True,
        )
    ),
    StepWord(
        Key(
            "leave",
            Group("leave", _MEMBER),
            "an office leaves the consortium; by a vote: 'propose' with 'expel-office'",
            unavailable=True,
        )
    ),
    StepWord(
        dataclass_key(
            "rotate-key", RotateKey, "an office gets a new key; the old one agrees", AT_OFFICE, _CHANGED_ROLE
        ),
        outcomes=("final", "refused"),
    ),
    StepWord(
        dataclass_key(
            "new-store",
            NewStore,
            "an office restarts with a new consensus key and an empty store (simulation only)",
            Key("at_office", Scalar("office"), "the office that lost its store or its votes", required=True),
        ),
        outcomes=("restarted",),
        enters_nothing=True,
    ),
    StepWord(
        dataclass_key(
            "upgrade",
            UpgradeOffice,
            "an office learns a schema; without such a step it is never late",
            Key("office", Scalar("office"), "the office that upgrades", required=True, attribute="at_office"),
            Key(
                "version",
                Scalar("text"),
                "the schema, such as 'schema 2'",
                required=True,
                read=read_schema,
                write="schema {}".format,
            ),
            since=EDITION_2027,
        ),
        outcomes=("upgraded",),
        enters_nothing=True,
    ),
    StepWord(
        dataclass_key(
            "refound",
            Refound,
            "offices without a quorum go on under the emergency clause (simulation only)",
            Key("at_office", Scalar("office"), "the new member that enters it, and leads first", required=True),
            Key("members", ListOf(Scalar("office"), unique=True), "the new members", required=True),
            since=EDITION_2027,
        ),
        outcomes=("final", "refused"),
    ),
)
