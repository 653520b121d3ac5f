"""The steps on deposits, and the confidential text that any entry can bring.

A text is a deposit, and so stays off the ledger, if it comes with `deposit`, is `erasable`, has an access code or a
day, or if a later step erases, publishes or proves it. Any other text lies encrypted on the ledger.

Not here: `disclose` (`queries`), and what the acts mean (`ipchain.rights.deposits`).
"""

from dataclasses import dataclass, field
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.identity.confidential import MOST_TEXT_BYTES, buckets_of, stand_in
from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights import actions
from ipchain.rights.clauses import EDITION_2027
from ipchain.rights.legal_profile import Term
from ipchain.scenario.reading.binding import (
    Context,
    Fields,
    Group,
    Key,
    ListOf,
    OneOf,
    Scalar,
    dataclass_key,
    write_fields,
)
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.steps.word import AT_OFFICE, RIGHT, StepWord, ordinal
from ipchain.scenario.yaml.writing import format_inline_list
from ipchain.structs import replaceable


@dataclass(frozen=True, slots=True)
class Confidential:
    """A confidential text of an entry, and the offices that may read it. `repr` hides the text."""

    readers: tuple[OfficeId, ...]
    text: str = field(repr=False)
    is_deposit: bool = False
    code: str = ""
    release: Term | None = None
    erase_after: Term | None = None


@replaceable
class Deposit(Struct, frozen=True):
    """A party has an office date a text, which is in the step's `confidential`."""

    at_office: OfficeId
    by: PartyId
    kind: str = "document"
    right: RightId = RightId("")


@replaceable
class OnDeposit(Struct, frozen=True):
    """publish, erase: an act on the text of an earlier step. The loader fills in that step's right and office."""

    contents_of: str
    at_office: OfficeId
    by: PartyId | None = None
    right: RightId = RightId("")
    entered_by: OfficeId = OfficeId("")


@replaceable
class Prove(Struct, frozen=True):
    """The depositor shows its own copy of a text to an office, which checks it against the ledger."""

    contents_of: str
    at_office: OfficeId
    altered: bool = False


@replaceable
class Death(Struct, frozen=True):
    """An office notes that the author of a work has died. `day` None: on the day of the entry."""

    right: RightId
    at_office: OfficeId
    day: date | None = None


DepositAct = Deposit | OnDeposit | Death

_MOST_BUCKETS: Final = buckets_of("x" * MOST_TEXT_BYTES)
_READERS: Final = Key("to", ListOf(Scalar("office")), "the offices that may read it, and no others", required=True)
_TEXT: Final = (
    Key("text", Scalar("text"), "the text, of at most 2,000 bytes; no file of a run shows it"),
    Key("withheld", Scalar("whole"), "in place of the text in a run's own files: its length, 1 to 8"),
)
_TERMS: Final = (
    Key("code", Scalar("text"), "an access code, without which no other office gets it", since=EDITION_2027),
    Key("release", Scalar("legal-term"), "it is published after this time; a design is deferred", since=EDITION_2027),
    Key("erase_after", Scalar("legal-term"), "it is erased after this time", since=EDITION_2027),
)

_ERASABLE: Final = Key("erasable", Scalar("yes-no"), "it is a deposit, and stays off the ledger", since=EDITION_2027)

CONFIDENTIAL: Final = Key(
    "confidential",
    Group("confidential", (_READERS, *_TEXT, _ERASABLE, *_TERMS), exclusive=(("text", "withheld"),)),
    "a text entered with it that only some offices may read",
    default="none",
    attribute=(),
)
ALTERED: Final = Key("altered", Scalar("yes-no"), "the text was replaced after its deposit", since=EDITION_2027)
CONTENTS_OF: Final = Key("contents_of", Scalar("step"), "the step with the confidential text", required=True)


def text_in(block: ParsedMapping, report: ProblemReport, *, is_deposit: bool) -> Confidential | None:
    """The text that these keys give; None if it is invalid."""
    readers = tuple(OfficeId(code) for code in dict.fromkeys(block.values("to", str)))
    text, withheld = block.get("text", str), block.get("withheld", int)
    if not {"text", "withheld"} & set(block.key_positions):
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
    if text is None or not (readers or is_deposit):
        return None
    terms = (block.get("code", str) or "", block.get("release", Term), block.get("erase_after", Term))
    return Confidential(readers, text, is_deposit or any(terms) or bool(block.get("erasable", bool)), *terms)


def withheld_keys(confidential: Confidential) -> dict[str, str]:
    """The keys of a text, with the padded length in place of the text.

    A simulation depends only on that length, so the written scenario gives the same trace.
    """
    withheld = str(buckets_of(confidential.text))
    return {"to": format_inline_list(confidential.readers), "withheld": withheld, **write_fields(_TERMS, confidential)}


def first_dated(top: ParsedMapping) -> set[str]:
    """The works and secrets that steps deposit, and that neither a filing nor holdings bring to the ledger."""
    steps = top.blocks("steps")
    filed = {filing.get("right", str) for step in steps if (filing := step.block("register"))}
    deposits = (one for step in steps if (one := step.block("deposit")) and "kind" in one.key_positions)
    # A kind that is not understood has its own error, and may be one of these.
    dated = (one for one in deposits if one.get("kind", str) in {"work", "secret", None})
    named = {right for one in dated if (right := one.get("right", str)) and "/" not in right}
    return set() if "holdings" in top.fields else named - filed


def _check_deposit(fields: Fields, details: ParsedMapping, context: Context) -> None:
    if fields.get("kind") in {"priority-document", "proof-of-use"} and "right" not in details.key_positions:
        said = f"a {fields['kind']} belongs to a right"
        context.report.add("E203", details.fields["kind"].spot, said, "write 'right: ...'")


_KINDS: Final = OneOf(
    "kind of deposit",
    {
        "document": "any text: a time stamp",
        "work": "a work, which the deposit only dates",
        "secret": "a trade secret, which the deposit only dates",
        "priority-document": "the copy of a first filing, at the office of that filing",
        "proof-of-use": "evidence that a mark is used; the use is recorded",
    },
)

DEPOSITS: Final = (
    StepWord(
        dataclass_key(
            "deposit",
            Deposit,
            "an office dates a text; only its fingerprint goes on the ledger",
            AT_OFFICE,
            Key("by", Scalar("party"), "who deposits it", required=True),
            Key("kind", _KINDS, "what it is"),
            replace(RIGHT, meaning="its right; a new name for a work or secret", required=False, default="none"),
            replace(_READERS, required=False, default="the depositing office; with a code, any", attribute=()),
            *(replace(key, attribute=(), since="") for key in (*_TEXT, *_TERMS)),
            exclusive=(("text", "withheld"),),
            check=_check_deposit,
            since=EDITION_2027,
        ),
        action=lambda act: actions.Deposit(act.right, act.by, act.kind),
        outcomes=("final", "refused"),
    ),
    StepWord(
        dataclass_key(
            "publish",
            OnDeposit,
            "the depositing office opens a deposit to everybody",
            CONTENTS_OF,
            AT_OFFICE,
            Key("by", Scalar("party"), "the depositor or owner who asks for it before its day", default="nobody"),
            since=EDITION_2027,
        ),
        action=lambda act: actions.Publish(act.right, act.entered_by, act.contents_of, PartyId(act.by or "")),
        outcomes=("final", "refused"),
    ),
    StepWord(
        dataclass_key(
            "erase",
            OnDeposit,
            "the depositing office or its court makes every office delete a text",
            CONTENTS_OF,
            AT_OFFICE,
            since=EDITION_2027,
        ),
        action=lambda act: actions.Erase(act.right, act.entered_by, act.contents_of),
        outcomes=("final", "refused"),
    ),
    StepWord(
        dataclass_key(
            "prove",
            Prove,
            "the depositor shows its own copy of a text; an office checks it against the fingerprint",
            CONTENTS_OF,
            AT_OFFICE,
            replace(ALTERED, since=""),
            since=EDITION_2027,
        ),
        outcomes=("valid", "invalid", "refused"),
        enters_nothing=True,
    ),
    StepWord(
        dataclass_key(
            "death",
            Death,
            "an office notes that the last author of a work has died, which starts its term",
            RIGHT,
            AT_OFFICE,
            Key("day", Scalar("date"), "the day of the death", default="the day of submission"),
            since=EDITION_2027,
        ),
        action=lambda act: actions.Death(act.right, ordinal(act.day)),
        outcomes=("final", "refused"),
    ),
)
