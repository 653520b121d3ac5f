"""`ipchain node file`: submits an action to a running office and reports the outcome.

An action is typed with the ledger's names (`rights.actions`): `register right=mark-1 kind=trade-mark owner=ann`.
Words are checked first, as in a scenario file, because even a refused entry stays on the ledger.

Not here: whether the law allows it (`rights`); votes, keys and confidential texts.
"""

import asyncio
import shlex
import sys
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Annotated, Any, Final, NamedTuple

import msgspec
from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Json, flag
from ipchain.cli.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    answered,
    check_office,
    connect_when_ready,
    data_of,
    mistyped,
    office_code,
    until_set_or_gone,
)
from ipchain.cli.showing import share
from ipchain.encoding import digest
from ipchain.errors import ComputerError, IpchainError, UsageError
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.names import OfficeId, PartyId, RightId
from ipchain.node.control_client import ControlClient, OfficeGone
from ipchain.node.control_messages import Happened, Heard, Spoke, unpacked
from ipchain.node.local_network.state import status_advice
from ipchain.office.confidential_request import DepositRequest
from ipchain.office.state import is_entry_of
from ipchain.office.used_references import NUMBER_USED, REFERENCE_USED
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.action_fields import action_with, fields_of
from ipchain.rights.actions import DEPOSIT_VERBS, VERBS, Action, Awaits, Extend, HandOut, Homes, License, RoyaltyTerms
from ipchain.rights.acts import ACTS
from ipchain.rights.items import FEES, GROUNDS, ROYALTY
from ipchain.rights.legal_profile import Kind
from ipchain.rights.parts import ADVERTISE, GRANT
from ipchain.scenario.reading.scalars import nice_class
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import CURRENCIES, money
from ipchain.scenario.yaml.values import legal_term
from ipchain.sentences.reasons import OF_REGISTERS
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import nearest
from ipchain.trace import AdmissionRefused, EntryExecuted


def action_of(act: str, details: tuple[str, ...]) -> Action:
    """Parse an action; an absent field is empty. Raises UsageError with what to write."""
    if act in DEPOSIT_VERBS:
        raise UsageError(f"'{act}' is about a text; write: ipchain contents {act} --help")
    known = fields_of(_one_of("act", VERBS, act))
    fields: dict[str, Any] = {}
    for detail in details:
        key, is_one, text = detail.partition("=")
        if not is_one or key not in known:
            raise UsageError(f"'{detail}' is no field of '{act}'; write KEY=VALUE with one of {', '.join(known)}")
        if key in fields:
            raise UsageError(f"'{key}' is given twice; write it once")
        fields[key] = _value(key, known[key], text)
    for key in ("right", *ACTS[act].required):
        if fields.get(key) in {None, "", ()}:
            raise UsageError(f"'{act}' needs '{key}'; write {key}=...")
    if fields.get("accept") is False:
        if not fields.get("reason"):
            raise UsageError("a refusal needs 'reason'; write for example reason=kind-not-kept")
        _one_of("reason", OF_REGISTERS, fields["reason"])
    if fields.get("field") and not fields.get("value"):
        raise UsageError("a correction of a field needs 'value'; write value=...")
    if act == "pay" and bool(fields.get("amount")) != bool(fields.get("currency")):
        raise UsageError("an amount needs its currency; write amount=850 currency=EUR, or neither")
    return action_with(act, fields)


def _value(key: str, kind: Any, text: str) -> Any:
    read, wanted = _BY_NAME.get(key) or _READ[kind]
    try:
        text.encode()
        return read(text.strip())
    except (KeyError, ValueError, ZeroDivisionError):
        raise UsageError(f"'{key}={text}' cannot be read; write {wanted}") from None


def _parts(text: str) -> tuple[str, ...]:
    parts = tuple(one.strip() for one in text.split(",") if one.strip())
    if len(set(parts)) < len(parts):
        raise ValueError("one of them stands there twice")
    return parts


def _number(text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= _MOST_DIGITS):
        raise ValueError("no plain number")
    return int(text)


def _share(text: str) -> Fraction:
    numerator, _, denominator = text.partition("/")
    part = Fraction(_number(numerator), _number(denominator or "1"))
    if not 0 < part <= 1:
        raise ValueError("no part of the whole")
    return part


def _one_of(noun: str, known: Collection[str], text: str) -> str:
    if text not in known:
        hint = f"did you mean '{meant}'? If not, " if (meant := nearest(text, known)) else ""
        raise UsageError(f"there is no {noun} '{truncate(text)}'; {hint}write one of {', '.join(known)}")
    return text


def _nice_classes(text: str) -> tuple[int, ...]:
    classes = tuple(map(_number, _parts(text)))
    if len(set(classes)) < len(classes):
        raise ValueError("a class is repeated")
    for number in classes:
        if isinstance(checked := nice_class(str(number)), InvalidValue):
            raise mistyped(checked)
    return classes


def _duties(text: str) -> tuple[tuple[OfficeId, str], ...]:
    pairs = (one.partition(":") for one in _parts(text))
    return tuple((office_code(office), _one_of("fee", FEES, name)) for office, _, name in pairs)


def _awaits(text: str) -> Awaits:
    pairs = (one.partition(":") for one in _parts(text))
    return tuple((office_code(office), _one_of("entry", (ADVERTISE, GRANT), verb)) for office, _, verb in pairs)


def _homes(text: str) -> Homes:
    pairs = (one.partition(":") for one in _parts(text))
    return tuple((PartyId(party), office_code(home)) for party, _, home in pairs)


def _royalty(text: str) -> RoyaltyTerms:
    written, _, period = text.partition("/")
    amount, every = money(written), legal_term(period)
    if isinstance(amount, InvalidValue):
        raise mistyped(amount)
    if isinstance(every, InvalidValue):
        raise mistyped(every)
    return Royalty(amount, every).terms


def _digest(text: str) -> str:
    if len(bytes.fromhex(text)) not in {0, len(digest(b""))}:
        raise ValueError("no digest")
    return text.lower()


def _check_registers(action: Action | DepositRequest, registers: Collection[OfficeId]) -> None:
    """Refuse a valid code of an office that is not in this network. An older node does not name its registers."""
    named = (
        action.to if isinstance(action, Extend | HandOut) else action.territory if isinstance(action, License) else ()
    )
    named = action.readers if isinstance(action, DepositRequest) else named
    for office in named:
        if registers and office not in registers:
            raise UsageError(f"{office} is not in this network; write one of {', '.join(sorted(registers))}")


_MOST_DIGITS: Final = 15
_TEXT: Final[tuple[Callable[[str], Any], str]] = (str, "a text")
_BY_NAME: Final[Mapping[str, tuple[Callable[[str], Any], str]]] = {
    "share": (_share, "a part of the whole: 1/2"),
    "kind": (partial(_one_of, "kind of right", [kind.value for kind in Kind]), "a kind of right"),
    "field": (lambda text: text and _one_of("correctable field", ["words"], text), "words"),
    "entry": (_digest, "the 64 hexadecimal digits of an entry's digest"),
    **dict.fromkeys(("signed_on", "day"), (lambda text: date.fromisoformat(text).toordinal(), "a day: 2026-03-02")),
    "ground": (partial(_one_of, "ground", GROUNDS), "a ground"),
    "duty": (partial(_one_of, "duty", (*FEES, ROYALTY)), "a duty"),
    "duties": (_duties, "offices and fees with commas, each once: DE:annual-fee"),
    "awaits": (_awaits, "offices with advertise or grant, such as EM:advertise,US:grant"),
    "homes": (_homes, "parties with the code of their state, such as birch:VE"),
    "royalty": (_royalty, "an amount and its period: '1000 USD / 3 months'"),
    "currency": (partial(_one_of, "currency", CURRENCIES), "a currency"),
}
_READ: Final[Mapping[Any, tuple[Callable[[str], Any], str]]] = {
    str: _TEXT,
    RightId: _TEXT,
    PartyId: _TEXT,
    int: (_number, "a whole number"),
    bool: ({"yes": True, "no": False}.__getitem__, "yes or no"),
    tuple[int, ...]: (_nice_classes, "whole numbers with commas, each once: 9,35"),
    **dict.fromkeys(
        (tuple[str, ...], tuple[PartyId, ...], tuple[RightId, ...]), (_parts, "words with commas, each once")
    ),
    tuple[OfficeId, ...]: (
        lambda text: tuple(map(office_code, _parts(text))),
        "codes of offices with commas, each once: EM,AU",
    ),
}


def file(
    office: Running,
    act: Annotated[str, Parameter(help="The action, such as register, assign, license or renew.")],
    /,
    *details: Annotated[str, Parameter(help="Such as right=mark-1 kind=trade-mark owner=ann nice_classes=9,35.")],
    on: Annotated[
        date | None, flag("--on", help="The legal date; today when left out. The reply names the day that counted.")
    ] = None,
    reference: Annotated[
        str | None, flag("--reference", help="A name for the request; each name is entered once.")
    ] = None,
    folder: Folder = None,
    data: Data = None,
    json: Json = False,
) -> Exit:
    """Submit an action on a right to a running office, and print the outcome.

    Exit code 1: refused; 2: mistyped, nothing was submitted; 3: stored, but not final yet.
    """
    return enter(office, data_of(office, folder, data), action_of(act, details), reference, on, json=json)


def enter(
    office: str,
    place: Path,
    action: Action | DepositRequest,
    reference: str | None = None,
    on: date | None = None,
    *,
    has_option: bool = True,
    json: bool = False,
) -> Exit:
    """Submit a request to the office with this data folder, and print the outcome.

    `has_option`: the command takes `--reference`. One that does not must be harmless to repeat.
    """
    if reference is not None and not reference.isprintable():
        raise UsageError("a reference is plain text in one line")
    name = reference or f"filed/{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%f}"

    outcome = _Outcome(office, name, has_option=has_option)

    async def exchange() -> Exit:
        async with connect_when_ready(place, outcome) as client:
            _check_registers(action, (await check_office(client, office, place)).registers)
            day = on or datetime.now(UTC).date()
            result = await _entered(client, office, place, action, day, outcome)
            if result.block:
                result = result._replace(on=await _read_counted_day(client, name))
        if json:
            shown = {"message": " ".join(result.message), "block": result.block or None}
            print_json(msgspec.json.encode({"reference": name, **result._asdict(), **shown}))
        else:
            print(*map(escape_controls, result.message), sep="\n")
            is_unexpected = result.on not in {None, day}
            if result.block and (on is not None or is_unexpected):
                print(_describe_day(office, day, result.on))
        return _EXITS[result.state]

    try:
        return answered(office, exchange())
    except TimeoutError:
        raise ComputerError(f"{office} has not answered for {TIMEOUT_S} s. {outcome.again}") from None
    except KeyboardInterrupt:
        print(escape_controls(f"{office} may have stored it. {outcome.again}"), file=sys.stderr if json else None)
        raise


_REFUSED: Final[Mapping[str, str]] = {
    "too-long": "it is longer than a message between offices; 32 KiB are the most",
    "no-key": "it does not hold the key with which it would have to sign",
    "mempool-full": "too many entries are waiting; try again later",
}


class _Outcome:
    """Collects the office's events about one entry."""

    def __init__(self, office: str, reference: str, *, has_option: bool = True) -> None:
        self._office = office
        self.again = (
            f"Nothing is entered twice if you give the same command again with --reference {shlex.quote(reference)}"
            if has_option
            else "It does no harm to give the same command again."
        )
        self.reference: Final = reference
        self.executed: EntryExecuted | None = None
        self.refused = ""
        self.is_known = asyncio.Event()

    def __call__(self, notification: Happened | Spoke | Heard) -> None:
        """Handle one notification."""
        event = unpacked(notification.event) if isinstance(notification, Happened) else None
        if isinstance(event, EntryExecuted) and (event.signer, event.reference) == (self._office, self.reference):
            if event.reason in {NUMBER_USED, REFERENCE_USED, *KEY_FAULTS} or event.outcome == "repeated":
                return  # not its result: the office signs it again, or it was executed before
            self.executed = event
            self.is_known.set()
        elif isinstance(event, AdmissionRefused):
            self.refused = event.reason


class _Result(NamedTuple):
    """What became of a request, in a word and in lines of text. `is_new` is False for a repeated reference.

    `on` is the legal date that counted; None if the entry is in no block, or the office does not report it.
    """

    state: str
    message: tuple[str, ...]
    reason: str = ""
    block: int = 0
    is_new: bool = True
    on: date | None = None


_EXITS: Final = {"final": Exit.HELD, "refused": Exit.NOT_HELD, "pending": Exit.NOT_TESTED}


async def _entered(
    client: ControlClient, office: str, place: Path, action: Action | DepositRequest, on: date, outcome: _Outcome
) -> _Result:
    try:
        async with asyncio.timeout(TIMEOUT_S):
            await client.follow()
            taken = await client.hand_in(on, outcome.reference, action)
    except OfficeGone:
        problem = f"{office} ended before it answered, and may have stored it. Start it."
        raise ComputerError(f"{problem} {outcome.again}") from None
    name = outcome.reference
    other = f"{office} has another request under the reference '{name}', so this one is not entered."
    conflict = _Result("refused", (other, "Use another reference."), REFERENCE_USED, is_new=False)
    if taken.is_other:
        return conflict
    if taken.was_in and taken.refusal:
        said = f"'{name}' was refused before: {_why(taken.refusal)} Use another reference to try again."
        return _Result("refused", (said,), taken.refusal, taken.height, is_new=False)
    if not taken.is_in:
        reason = taken.refusal or outcome.refused
        return _Result("refused", (f"{office} refused it: {_REFUSED.get(reason, reason)}",), reason)
    lines = (f"{office} already has the reference '{name}': nothing new is entered.",) if taken.was_in else ()
    if taken.was_in and not taken.is_pending:
        return _Result("final", (*lines, "The first entry is final."), "", taken.height, is_new=False)
    await until_set_or_gone(client, outcome.is_known, TIMEOUT_S)
    done, is_new = outcome.executed, not taken.was_in
    if done is None and client.gone.is_set():
        said = f"{office} stored it, then stopped. Start it, and it continues with '{name}'."
        return _Result("pending", (*lines, said), is_new=is_new)
    if done is None:
        said = f"{office} has stored it and keeps sending it to the others; it is not final yet."
        return _Result("pending", (*lines, said, f"See who is up with {status_advice(place)}."), is_new=is_new)
    if not is_entry_of(action, done.body):  # a copy of the office was first
        return conflict
    state = "refused" if done.outcome == "refused" else "final"
    return _Result(state, (*lines, _told(office, done)), done.reason, done.height, is_new)


async def _read_counted_day(client: ControlClient, reference: str) -> date | None:
    """Read the day on which an entry was judged. None from an office before version 0.4, or one that has stopped."""
    # The entry is decided, so a failure here must not hide its outcome.
    with suppress(IpchainError, TimeoutError):
        async with asyncio.timeout(TIMEOUT_S):
            listed = await client.read_filing(reference)
        return listed.counted_on if listed else None
    return None


def _describe_day(office: str, requested: date, counted: date | None) -> str:
    if counted is None:
        return f"{office} did not report the legal date that counted; it may be later than {requested}."
    if counted == requested:
        return f"The legal date that counted is {counted}."
    return f"The legal date that counted is {counted}, not {requested}."


def _told(office: str, done: EntryExecuted) -> str:
    if done.outcome == "refused":
        return f"refused in block {done.height}: {_why(done.reason)}"
    if done.verb in DEPOSIT_VERBS:
        return f"final in block {done.height}"
    owners = f"; owned by {', '.join(share(*owner) for owner in done.owners)}" if done.owners else ""
    remark = f". {_why(done.reason)}" if done.reason else ""
    return f"final in block {done.height}: {done.right} is {done.status_after or 'known'} at {office}{owners}{remark}"


def _why(reason: str) -> str:
    return f"{OF_REGISTERS.get(reason, reason)} ({reason})"
