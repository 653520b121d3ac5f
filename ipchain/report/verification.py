"""Checks a certificate file against a consortium's keys, and says what it proves.

`verify_certificate` is a pure function of bytes, for the command line, Python and the browser. It never raises
for what a file contains. Text from a file appears only as a shortened fact on one line.

Not here: the check itself (`ipchain.interop.consortium_keys`).
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from fractions import Fraction
from pathlib import Path
from typing import Any, Final, Literal

import msgspec
from msgspec import Struct, structs

from ipchain.consensus.catalogue import MODELS, certified_by
from ipchain.encoding import encode
from ipchain.errors import UsageError
from ipchain.interop import certificate_file
from ipchain.interop.certificate import NOT_PROVEN
from ipchain.interop.certificate_file import MOST_BYTES, CertificateFile, Extract, NotRead, read_certificate
from ipchain.interop.consortium_keys import (
    OTHER_NETWORK,
    SIGNER_CHANGED,
    ConsortiumKeys,
    fault_of,
    read_keys,
    vouched_by,
)
from ipchain.interop.extract_check import action_in, part_about
from ipchain.names import OfficeId
from ipchain.node.keys.cards import fingerprint
from ipchain.node.keys.consortium import consortium_in
from ipchain.problems import ScenarioError, truncate
from ipchain.rights.actions import Assign
from ipchain.rights.confidential_action import CONFIDENTIAL_PREFIX
from ipchain.scenario_driver.known_keys import keys_at_start
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import format_date
from ipchain.sentences.sentence import Section, Sentence
from ipchain.sentences.visible_text import escape_controls
from ipchain.text_files import text_in

Verdict = Literal["genuine", "demonstration", "not-proven", "not-genuine", "unreadable"]
"""`demonstration`: all signatures fit, but the keys are a run's, with which anybody can sign."""

say: Final = Section("verification")

_LONGEST_TEXT: Final = 200
_MOST_LISTED: Final = 50
_OF_A_CHANGED_FILE: Final = frozenset({certificate_file.CUT_SHORT, certificate_file.DAMAGED})
_DAY: Final = re.compile(r".*_on|day|until")
"""The fields of acts that hold a date as its ordinal."""


class Verification(Struct, frozen=True):
    """The answer on one certificate. `reason` is a code, empty if all is right.

    `sections` are headings with their sentences. `facts` has plain values, and is empty unless all signatures fit.
    """

    verdict: Verdict
    reason: str
    headline: Sentence
    sections: tuple[tuple[Sentence, tuple[Sentence, ...]], ...] = ()
    facts: Mapping[str, object] = {}

    @property
    def is_proof(self) -> bool:
        """True only for a genuine certificate of real offices."""
        return self.verdict == "genuine"

    def __bool__(self) -> bool:
        return self.is_proof

    def __repr__(self) -> str:
        return f"Verification({self.headline})"

    def text(self, language: Language = ENGLISH) -> str:
        """As plain text, one sentence a line."""
        lines = [self.headline.text(language)]
        for heading, sentences in self.sections:
            lines += ["", heading.text(language), *(f"- {one.text(language)}" for one in sentences)]
        return "\n".join(lines)

    def as_json(self, language: Language = ENGLISH) -> dict[str, object]:
        """As the values of a JSON document."""
        return {
            "verdict": self.verdict,
            "reason": self.reason,
            "is_proof": self.is_proof,
            "headline": self.headline.text(language),
            "sections": [
                {
                    "id": heading.key,
                    "heading": heading.text(language),
                    "sentences": [one.text(language) for one in said],
                }
                for heading, said in self.sections
            ],
            **self.facts,
        }


def verify_certificate(certificate: bytes, keys: bytes | None) -> Verification:
    """Check the bytes of a certificate file against those of a keys file or a consortium file."""
    try:
        file = read_certificate(certificate)
    except NotRead as error:
        verdict: Verdict = "not-genuine" if error.reason in _OF_A_CHANGED_FILE else "unreadable"
        return _refusal(verdict, error.reason)
    if keys is None:
        return _refusal("unreadable", "no-keys", network=_own(file.network))
    if len(keys) > MOST_BYTES:
        return _refusal("unreadable", "keys-too-large")
    if not any(mark in text_in(keys) for mark in ("ipchain-keys", "ipchain-consortium")):
        return _refusal("unreadable", "no-keys-file")
    try:
        known, digits = _keys_in(keys)
    except ScenarioError as error:
        return _refusal("unreadable", "keys-unreadable", problem=_own(error.problems[0].message))
    except (msgspec.DecodeError, UsageError) as error:
        return _refusal("unreadable", "keys-unreadable", problem=_own(str(error)))
    reason = fault_of(file, known)
    on_keys = (say("keys"), tuple(_on_keys(file, known, digits, reason)))
    if reason:
        verdict = "not-proven" if reason in {NOT_PROVEN, SIGNER_CHANGED} else "not-genuine"
        refusal = _refusal(verdict, reason, network=_own(file.network), known=_own(known.network))
        return structs.replace(refusal, sections=(on_keys,))
    content = file.certificate.entry.content
    action = action_in(content)
    act = action and part_about(action, file.extract.right)
    verdict = "demonstration" if known.is_of_a_run else "genuine"
    on = _date(content.legal_date)
    sections = (
        (say("would-show" if known.is_of_a_run else "shows"), tuple(_shown(file, known, act))),
        (say("word", issuer=file.certificate.issuer), tuple(_word_of_issuer(file.extract))),
        (say("limits"), tuple(_limits(file, known))),
        on_keys,
    )
    headline = say(verdict, office=content.office, day=format_date(on))
    if act and act.right != file.extract.right:
        rights = {"right": _quoted(act.right), "division": _quoted(file.extract.right)}
        entry = headline if known.is_of_a_run else say("only-entry", office=content.office, day=format_date(on))
        headline = say("of-division", entry=entry, issuer=file.certificate.issuer, **rights)
    return Verification(verdict, "", headline, sections, _facts(file, known, act, digits))


def bytes_of(path: Path) -> bytes:
    """At most one byte more than a certificate or its keys may have. Raises UsageError."""
    try:
        with path.open("rb") as file:
            return file.read(MOST_BYTES + 1)
    except OSError as error:
        raise UsageError(f"{truncate(str(path), _LONGEST_TEXT)} cannot be read: {error.strerror}") from error


def _refusal(verdict: Verdict, reason: str, **facts: object) -> Verification:
    return Verification(verdict, reason, say(verdict, why=say(f"why-{reason}", most=MOST_BYTES >> 20, **facts)))


def _keys_in(raw: bytes) -> tuple[ConsortiumKeys, str]:
    """The keys, and the fingerprint by which their source confirms them."""
    text = text_in(raw)
    if text.lstrip().startswith("{"):
        keys = read_keys(raw)
        return keys, fingerprint_of(keys)
    consortium = consortium_in(raw, "the consortium file")
    return keys_at_start(consortium.history, consortium.scenario), consortium.fingerprint


def fingerprint_of(keys: ConsortiumKeys) -> str:
    """Sixteen digits that are the same at every office that knows the same members and keys."""
    return fingerprint(encode(structs.replace(keys, height=None)))


def _shown(file: CertificateFile, keys: ConsortiumKeys, act: Struct | None) -> Iterator[Sentence]:
    """What the signatures of the entry, the votes and the vouchers show."""
    shown, model = file.certificate, MODELS[keys.model]
    content, height = shown.entry.content, shown.header.height
    made = {"office": content.office, "day": format_date(_date(content.legal_date)), "verb": _own(content.kind)}
    yield say("entry" if act else "other-entry", **made)
    if particulars := _particulars(act):
        yield say("particulars", particulars=particulars)
    place = {"height": height, "network": _own(keys.network)}
    if model.proves:
        voters, seats = certified_by(shown.proof), keys.seats_at(height)
        yield say(
            "sealed" if seats.hub else "final", **place, offices=voters, share=_share(voters, seats.weights, keys)
        )
    else:
        yield say("said-final", **place, issuer=shown.issuer)
    vouchers = vouched_by(file, keys)
    share = _share(vouchers, keys.members[-1].weights, keys)
    yield say("took-effect" if model.trust == "may lie" else "said-effect", offices=vouchers, share=share)
    yield say("against-the-ledger")
    if keys.history().contested_at(content.office, height):
        yield say("contested", office=content.office)


def _share(offices: Iterable[OfficeId], weights: Mapping[OfficeId, int], keys: ConsortiumKeys) -> Sentence:
    total, of_heads = sum(weights.values()), "of-validators" if keys.other_members else "of-members"
    return say(of_heads if total == len(weights) else "of-votes", part=sum(weights[one] for one in offices), all=total)


def _word_of_issuer(extract: Extract) -> Iterator[Sentence]:
    right = _quoted(extract.right)
    yield say(
        "extract", day=format_date(_date(extract.day)), height=extract.height, right=right, kind=_own(extract.kind)
    )
    if extract.words:
        yield say("words", words=_quoted(extract.words))
    owners = (
        _quoted(party) if part == whole else say("owner-share", party=_quoted(party), part=part, all=whole)
        for party, part, whole in extract.owners
    )
    lists: dict[str, Iterable[object]] = {
        "owners": owners,
        "statuses": (say("status", office=_own(office), state=_own(state)) for office, state in extract.statuses),
        "licensees": map(_quoted, extract.licensees),
        "interests": (say("interest", kind=_own(kind), party=_quoted(party)) for kind, party in extract.interests),
        "frozen": map(_own, extract.frozen_at),
    }
    for key, items in lists.items():
        if listed := _listed(items):
            yield say(key, items=listed)
    if not extract.is_title_here:
        yield say("title-elsewhere")


def _limits(file: CertificateFile, keys: ConsortiumKeys) -> Iterator[Sentence]:
    content = file.certificate.entry.content
    yield say("later", day=format_date(_date(content.legal_date)))
    yield say(f"trust-{keys.model}" if MODELS[keys.model].trust != "may lie" else "trust-two-thirds")
    if content.payload.startswith(CONFIDENTIAL_PREFIX):
        yield say("confidential")
    yield say("law")
    yield say("around")


def _on_keys(file: CertificateFile, keys: ConsortiumKeys, digits: str, reason: str) -> Iterator[Sentence]:
    yield say("checked-with", network=_own(keys.network), fingerprint=digits)
    if keys.is_of_a_run:
        yield say("keys-of-a-run")
        return
    yield say("keys-separately")
    if reason == OTHER_NETWORK:
        return
    yield say("keys-of-a-file") if keys.height is None else say("keys-until", height=keys.height)
    if keys.height is None or keys.height < max(file.certificate.header.height, file.extract.height):
        yield say("keys-older")


def _fields(act: Struct | None) -> dict[str, Any]:
    """The fields of an act that say something."""
    fields = {} if act is None else structs.asdict(act)
    if isinstance(act, Assign):
        part, whole = fields.pop("share_numerator"), fields.pop("share_denominator")
        fields["share"] = str(Fraction(part, whole)) if whole and part != whole else ""
    # Whether an office accepts, or decides against the right, is said also if it is false.
    kept = {name: value for name, value in fields.items() if value or name in {"accept", "upheld", "exclusive"}}
    return {name: _date(value) if _DAY.fullmatch(name) else value for name, value in kept.items()}


def _particulars(act: Struct | None) -> tuple[Sentence, ...]:
    return tuple(
        say("particular", name=name.replace("_", "-"), value=_value(value)) for name, value in _fields(act).items()
    )


def _value(value: object) -> object:
    match value:
        case bool():
            return say("yes" if value else "no")
        case date():
            return format_date(value)
        case str():
            return _quoted(value)
        case tuple():
            return say("several", items=_listed(map(_value, value)))
        case Struct():
            return say("group", particulars=_particulars(value))
        case _:
            return value


def _facts(file: CertificateFile, keys: ConsortiumKeys, act: Struct | None, digits: str) -> dict[str, object]:
    shown, extract = file.certificate, file.extract
    content = shown.entry.content
    facts = {
        "network": keys.network,
        "model": keys.model,
        "keys": {"fingerprint": digits, "height": keys.height, "of_a_run": keys.is_of_a_run},
        "issuer": shown.issuer,
        "as_of": _date(content.legal_date),
        "entry": {
            "digest": shown.entry.name,
            "office": content.office,
            "reference": content.reference,
            "act": content.kind,
            "particulars": _fields(act),
            "contested": keys.history().contested_at(content.office, shown.header.height),
        },
        "block": {"height": shown.header.height, "signed_by": certified_by(shown.proof)},
        "vouched_by": vouched_by(file, keys),
        "word_of_issuer": structs.asdict(extract) | {"day": _date(extract.day)},
    }
    plain: dict[str, object] = msgspec.json.decode(msgspec.json.encode(facts))
    return plain


def _listed(items: Iterable[object]) -> tuple[object, ...]:
    every = tuple(items)
    rest = len(every) - _MOST_LISTED
    return (*every[:_MOST_LISTED], say("more", count=rest)) if rest > 0 else every


def _own(text: str) -> str:
    return escape_controls(truncate(text, _LONGEST_TEXT))


def _quoted(text: str) -> Sentence:
    """The marks of quotation are escaped, so that the text cannot end its own."""
    return say("quoted", text=_own(text).translate({ord(mark): f"\\{mark}" for mark in '"\u201c\u201d'}))


def _date(ordinal: int) -> date:
    return date.fromordinal(min(max(1, ordinal), date.max.toordinal()))
