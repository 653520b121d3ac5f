"""`ipchain node file`: submit an action to a running office and report the outcome.

An action is typed with the ledger's names (`rights.actions`): `register right=mark-1 kind=trade-mark owner=ann`.
Its values are validated first, as in a scenario file, because even a refused entry stays on the ledger.

The rules in `rights` decide whether the law allows it. Votes, keys and confidential texts have their own commands.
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
from ipchain.cli.offices.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    check_office,
    connect_when_ready,
    parse_office_code,
    resolve_data_folder,
    run_exchange,
    to_usage_error,
    wait_until_set_or_gone,
)
from ipchain.cli.offices.showing import format_owner
from ipchain.cli.options import Json, flag
from ipchain.errors import ComputerError, IpchainError, UsageError
from ipchain.foundation.encoding import digest
from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.suggestions import find_nearest_word
from ipchain.foundation.trace import AdmissionRefused, EntryExecuted
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.node.control_client import ControlClient, OfficeGone
from ipchain.node.control_messages import Happened, Heard, Spoke, unpacked
from ipchain.node.local_network.state import format_status_advice
from ipchain.office.confidential_request import DepositRequest
from ipchain.office.state import as_endorsed, is_entry_for_request
from ipchain.office.used_references import NUMBER_USED, REFERENCE_USED, ListedEntry
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.actions import (
    CORRECTABLE_FIELDS,
    DEPOSIT_VERBS,
    VERBS,
    Action,
    Awaits,
    Extend,
    HandOut,
    Homes,
    Identified,
    License,
    RoyaltyTerms,
    decode_action,
    find_identity,
)
from ipchain.rights.acts import ACTS
from ipchain.rights.office_law.clauses import CONTRACT_ONCE, EDITION_2027_05
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.action_fields import build_action, list_action_fields
from ipchain.rights.records.items import CHALLENGE_GROUNDS, FEES, ROYALTY
from ipchain.rights.records.parts import ADVERTISE, GRANT
from ipchain.rights.records.receipt import name_outcome
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.scenario.reading.scalars import parse_nice_class
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import CURRENCIES, parse_money
from ipchain.scenario.yaml.values import parse_legal_term
from ipchain.sentences.reasons import REGISTER_REASONS
from ipchain.sentences.visible_text import escape_controls


def parse_action(act: str, details: tuple[str, ...]) -> Action | Identified:
    """Parse an action from its verb and its KEY=VALUE fields. An omitted field is empty. Raises UsageError."""
    if act in DEPOSIT_VERBS:
        raise UsageError(f"'{act}' is about a text; write: ipchain contents {act} --help")
    if act in {"propose", "vote"}:
        raise UsageError(f"'{act}' is about a motion; write: ipchain node {act} --help")

    field_types = list_action_fields(_require_one_of("act", VERBS, act))
    fields: dict[str, Any] = {}
    for detail in details:
        key, equals_sign, text = detail.partition("=")
        if not equals_sign or key not in field_types:
            raise UsageError(f"'{detail}' is no field of '{act}'; write KEY=VALUE with one of {', '.join(field_types)}")
        if key in fields:
            raise UsageError(f"'{key}' is given twice; write it once")
        fields[key] = _parse_field(key, field_types[key], text)

    for key in ("right", *ACTS[act].required_fields):
        if fields.get(key) in {None, "", ()}:
            raise UsageError(f"'{act}' needs '{key}'; write {key}=...")
    if fields.get("accept") is False:
        if not fields.get("reason"):
            raise UsageError("a refusal needs 'reason'; write for example reason=kind-not-kept")
        _require_one_of("reason", REGISTER_REASONS, fields["reason"])
    if fields.get("field") and not fields.get("value"):
        raise UsageError("a correction of a field needs 'value'; write value=...")
    if fields.get("in_place_of") and not fields.get("field"):
        raise UsageError("'in_place_of' belongs to the correction of an owner; write field=owner value=...")
    if fields.keys() & {"holder", "new_name"} and not fields.get("new_name"):
        raise UsageError("a change of name needs 'new_name'; write new_name=...")
    if fields.get("contract") == "":
        raise UsageError("'contract' is empty; write its name, or leave it out")
    if act == "pay" and bool(fields.get("amount")) != bool(fields.get("currency")):
        raise UsageError("an amount needs its currency; write amount=850 currency=EUR, or neither")
    return build_action(act, fields)


def _parse_field(key: str, field_type: Any, text: str) -> Any:
    parse, expected_form = _PARSERS_BY_FIELD.get(key) or _PARSERS_BY_TYPE[field_type]
    try:
        text.encode()  # raises a ValueError if the argument was not valid Unicode
        return parse(text.strip())
    except KeyError, ValueError, ZeroDivisionError:
        raise UsageError(f"'{key}={text}' cannot be read; write {expected_form}") from None


def _parse_list(text: str) -> tuple[str, ...]:
    parts = tuple(part.strip() for part in text.split(",") if part.strip())
    if len(set(parts)) < len(parts):
        raise ValueError("one of them stands there twice")
    return parts


def _parse_number(text: str) -> int:
    if not (text.isascii() and text.isdigit() and len(text) <= _MAX_DIGITS):
        raise ValueError("no plain number")
    return int(text)


def _parse_share(text: str) -> Fraction:
    numerator, _, denominator = text.partition("/")
    fraction = Fraction(_parse_number(numerator), _parse_number(denominator or "1"))
    if not 0 < fraction <= 1:
        raise ValueError("no part of the whole")
    return fraction


def _require_one_of(noun: str, choices: Collection[str], text: str) -> str:
    if text in choices:
        return text
    suggestion = find_nearest_word(text, choices)
    hint = f"did you mean '{suggestion}'? If not, " if suggestion else ""
    raise UsageError(f"there is no {noun} '{truncate(text)}'; {hint}write one of {', '.join(choices)}")


def _parse_nice_classes(text: str) -> tuple[int, ...]:
    classes = tuple(map(_parse_number, _parse_list(text)))
    if len(set(classes)) < len(classes):
        raise ValueError("a class is repeated")
    for number in classes:
        parsed_class = parse_nice_class(str(number))
        if isinstance(parsed_class, InvalidValue):
            raise to_usage_error(parsed_class)
    return classes


def _parse_duties(text: str) -> tuple[tuple[OfficeId, str], ...]:
    pairs = (pair.partition(":") for pair in _parse_list(text))
    return tuple((parse_office_code(office), _require_one_of("fee", FEES, name)) for office, _, name in pairs)


def _parse_awaited_entries(text: str) -> Awaits:
    pairs = (pair.partition(":") for pair in _parse_list(text))
    return tuple(
        (parse_office_code(office), _require_one_of("entry", (ADVERTISE, GRANT), verb)) for office, _, verb in pairs
    )


def _parse_home_states(text: str) -> Homes:
    pairs = (pair.partition(":") for pair in _parse_list(text))
    return tuple((PartyId(party), parse_office_code(home)) for party, _, home in pairs)


def _parse_royalty(text: str) -> RoyaltyTerms:
    amount_text, _, period_text = text.partition("/")
    amount = parse_money(amount_text)
    period = parse_legal_term(period_text)
    if isinstance(amount, InvalidValue):
        raise to_usage_error(amount)
    if isinstance(period, InvalidValue):
        raise to_usage_error(period)
    return Royalty(amount, period).terms


def _parse_digest(text: str) -> str:
    if len(bytes.fromhex(text)) not in {0, len(digest(b""))}:
        raise ValueError("no digest")
    return text.lower()


async def _check_contract_edition(
    client: ControlClient, office: str, action: Action | Identified | DepositRequest
) -> None:
    """Refuse `contract` under an older edition, whose ledger would keep the entry as unreadable."""
    if find_identity(as_endorsed(action).payload) and not CONTRACT_ONCE.is_in_version((await client.law()).law):
        problem = f"'contract' needs the edition {EDITION_2027_05} of the law, which this network has not adopted"
        raise UsageError(f"{problem}; leave it out, or see 'ipchain node law {office}'")


def _check_registers(action: Action | Identified | DepositRequest, registers: Collection[OfficeId]) -> None:
    """Refuse an action that names an office outside this network."""
    if isinstance(action, Identified):
        action = decode_action(action.verb, action.action)
    for office in _list_named_offices(action):
        if office not in registers and not _is_licensed_state(action, office, registers):
            raise UsageError(f"{office} is not in this network; write one of {', '.join(sorted(registers))}")


def _is_licensed_state(action: Action | DepositRequest, code: OfficeId, registers: Collection[OfficeId]) -> bool:
    """Return whether a licence names a member state of a regional office of this network."""
    offices = (office for office in registers if office in list_offices_with_file())
    return isinstance(action, License) and any(code in load_profile(office).legal.member_states for office in offices)


def _list_named_offices(action: Action | DepositRequest) -> Collection[OfficeId]:
    if isinstance(action, DepositRequest):
        return action.readers
    if isinstance(action, Extend | HandOut):
        return action.to
    if isinstance(action, License):
        return action.territory
    return ()


_MAX_DIGITS: Final = 15

_FieldParser = tuple[Callable[[str], Any], str]
"""A function that parses a field, and the expected form for its error message."""

_TEXT_PARSER: Final[_FieldParser] = (str, "a text")
_PARSERS_BY_FIELD: Final[Mapping[str, _FieldParser]] = {
    "share": (_parse_share, "a part of the whole: 1/2"),
    "kind": (partial(_require_one_of, "kind of right", [kind.value for kind in Kind]), "a kind of right"),
    "field": (lambda text: text and _require_one_of("correctable field", CORRECTABLE_FIELDS, text), "words or owner"),
    "entry": (_parse_digest, "the 64 hexadecimal digits of an entry's digest"),
    **dict.fromkeys(("signed_on", "day"), (lambda text: date.fromisoformat(text).toordinal(), "a day: 2026-03-02")),
    "ground": (partial(_require_one_of, "ground", CHALLENGE_GROUNDS), "a ground"),
    "duty": (partial(_require_one_of, "duty", (*FEES, ROYALTY)), "a duty"),
    "duties": (_parse_duties, "offices and fees with commas, each once: DE:annual-fee"),
    "awaits": (_parse_awaited_entries, "offices with advertise or grant, such as EM:advertise,US:grant"),
    "homes": (_parse_home_states, "parties with the code of their state, such as birch:VE"),
    "royalty": (_parse_royalty, "an amount and its period: '1000 USD / 3 months'"),
    "currency": (partial(_require_one_of, "currency", CURRENCIES), "a currency"),
}
_PARSERS_BY_TYPE: Final[Mapping[Any, _FieldParser]] = {
    str: _TEXT_PARSER,
    RightId: _TEXT_PARSER,
    PartyId: _TEXT_PARSER,
    int: (_parse_number, "a whole number"),
    bool: ({"yes": True, "no": False}.__getitem__, "yes or no"),
    tuple[int, ...]: (_parse_nice_classes, "whole numbers with commas, each once: 9,35"),
    **dict.fromkeys(
        (tuple[str, ...], tuple[PartyId, ...], tuple[RightId, ...]), (_parse_list, "words with commas, each once")
    ),
    tuple[OfficeId, ...]: (
        lambda text: tuple(map(parse_office_code, _parse_list(text))),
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

    Exit code 1: refused; 2: mistyped, nothing was submitted; 3: stored, but not committed yet.
    """
    return submit_request(
        office, resolve_data_folder(office, folder, data), parse_action(act, details), reference, on, json=json
    )


def submit_request(
    office: str,
    data_folder: Path,
    action: Action | Identified | DepositRequest,
    reference: str | None = None,
    on: date | None = None,
    *,
    has_option: bool = True,
    json: bool = False,
) -> Exit:
    """Submit a request to the office with this data folder, and print the outcome.

    `on` is the requested legal date. `has_option` says whether the calling command has a `--reference` option. A
    command without one must be harmless to repeat.
    """
    if reference is not None and not reference.isprintable():
        raise UsageError("a reference is plain text in one line")
    entry_reference = reference or f"filed/{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%f}"
    watcher = _EntryWatcher(office, entry_reference, has_option=has_option)

    async def exchange() -> Exit:
        async with connect_when_ready(data_folder, watcher) as client:
            status = await check_office(client, office, data_folder)
            _check_registers(action, status.registers)
            await _check_contract_edition(client, office, action)
            requested_day = on or datetime.now(UTC).date()
            result = await _submit_and_wait(client, office, data_folder, action, on, watcher)
            listed_entry = await _read_listed_entry(client, entry_reference) if result.block else None

        if listed_entry is not None:
            result = result._replace(on=listed_entry.counted_on)
        rights = listed_entry.rights if listed_entry else ()
        if rights:
            result = result._replace(message=(*result.message, f"Rights written: {', '.join(rights)}"))

        if json:
            formatted_fields: dict[str, object] = {"message": " ".join(result.message), "block": result.block or None}
            if rights:
                formatted_fields["rights"] = rights
            print_json(msgspec.json.encode({"reference": entry_reference, **result._asdict(), **formatted_fields}))
        else:
            print(*map(escape_controls, result.message), sep="\n")
            is_other_day = result.on not in {None, requested_day}
            if result.block and (on is not None or is_other_day):
                print(_describe_day(office, requested_day, result.on))
        return _EXIT_CODES[result.state]

    try:
        return run_exchange(office, exchange())
    except TimeoutError:
        raise ComputerError(f"{office} has not answered for {TIMEOUT_S} s. {watcher.retry_advice}") from None
    except KeyboardInterrupt:
        message = f"{office} may have stored it. {watcher.retry_advice}"
        print(escape_controls(message), file=sys.stderr if json else None)
        raise


_ADMISSION_REFUSALS: Final[Mapping[str, str]] = {
    "too-long": "it exceeds the message size limit of 32 KiB",
    "no-key": "it does not hold the key with which it would have to sign",
    "not-admitted": "the members have not admitted it yet",
    "mempool-full": "too many entries are waiting; try again later",
}


class _EntryWatcher:
    """Watches the office's notifications for the outcome of one entry."""

    def __init__(self, office: str, reference: str, *, has_option: bool = True) -> None:
        self._office = office
        self.retry_advice = (
            f"Nothing is entered twice if you give the same command again with --reference {shlex.quote(reference)}"
            if has_option
            else "It does no harm to give the same command again."
        )
        self.reference: Final = reference
        self.execution: EntryExecuted | None = None
        self.admission_refusal = ""
        self.executed_event = asyncio.Event()

    def __call__(self, notification: Happened | Spoke | Heard) -> None:
        """Handle one notification."""
        event = unpacked(notification.event) if isinstance(notification, Happened) else None
        if isinstance(event, EntryExecuted) and (event.signer, event.reference) == (self._office, self.reference):
            if event.reason in {NUMBER_USED, REFERENCE_USED, *KEY_FAULTS} or event.outcome == "repeated":
                return  # not the entry's outcome: the office signs it again, or it was executed before
            self.execution = event
            self.executed_event.set()
        elif isinstance(event, AdmissionRefused):
            self.admission_refusal = event.reason


class _RequestOutcome(NamedTuple):
    """The outcome of a request. The field names are the keys of the JSON output.

    `state` is "final", "repeated", "refused" or "pending". `is_new` is False for a reused reference. `on` is the legal
    date that counted; None if the entry is in no block, or the office does not report it.
    """

    state: str
    message: tuple[str, ...]
    reason: str = ""
    block: int = 0
    is_new: bool = True
    on: date | None = None


_EXIT_CODES: Final = {
    "final": Exit.SUCCESS,
    "repeated": Exit.SUCCESS,
    "refused": Exit.FAILURE,
    "pending": Exit.NOT_TESTED,
}


async def _submit_and_wait(
    client: ControlClient,
    office: str,
    data_folder: Path,
    action: Action | Identified | DepositRequest,
    on: date | None,
    watcher: _EntryWatcher,
) -> _RequestOutcome:
    """Submit the request, and wait until it is executed, the office stops, or the timeout expires."""
    reference = watcher.reference
    try:
        async with asyncio.timeout(TIMEOUT_S):
            await client.follow()
            receipt = await client.hand_in(
                on or datetime.now(UTC).date(), reference, action, is_date_stated=on is not None
            )
    except OfficeGone:
        problem = f"{office} ended before it answered, and may have stored it. Start it."
        raise ComputerError(f"{problem} {watcher.retry_advice}") from None

    conflict_message = f"{office} has another request under the reference '{reference}', so this one is not entered."
    conflict = _RequestOutcome("refused", (conflict_message, "Use another reference."), REFERENCE_USED, is_new=False)
    is_new = not receipt.was_in
    if receipt.is_other:
        return conflict
    if not is_new and receipt.refusal:
        explanation = _describe_reason(receipt.refusal)
        state: str = name_outcome("refused", receipt.refusal)
        advice = " Use another reference to try again." if state == "refused" else ""
        message = f"'{reference}' was {state} before: {explanation}{advice}"
        return _RequestOutcome(state, (message,), receipt.refusal, receipt.height, is_new=False)
    if not receipt.is_in:
        reason = receipt.refusal or watcher.admission_refusal
        return _RequestOutcome("refused", (f"{office} refused it: {_ADMISSION_REFUSALS.get(reason, reason)}",), reason)

    lines = () if is_new else (f"{office} already has the reference '{reference}': nothing new is entered.",)
    if not is_new and not receipt.is_pending:
        return _RequestOutcome("final", (*lines, "The first entry is committed."), "", receipt.height, is_new=False)

    await wait_until_set_or_gone(client, watcher.executed_event, TIMEOUT_S)
    execution = watcher.execution
    if execution is None and client.gone.is_set():
        message = f"{office} stored it, then stopped. Start it, and it continues with '{reference}'."
        return _RequestOutcome("pending", (*lines, message), is_new=is_new)
    if execution is None:
        message = f"{office} has stored it and keeps sending it to the others; it is not committed yet."
        return _RequestOutcome(
            "pending", (*lines, message, f"See who is up with {format_status_advice(data_folder)}."), is_new=is_new
        )
    if not is_entry_for_request(action, execution.body, on):  # a copy of this office used the reference first
        return conflict

    state = name_outcome("refused", execution.reason) if execution.outcome == "refused" else "final"
    return _RequestOutcome(
        state, (*lines, _describe_execution(office, execution)), execution.reason, execution.height, is_new
    )


async def _read_listed_entry(client: ControlClient, reference: str) -> ListedEntry | None:
    """Read an entry with its result. None from an office that cannot list it, or has stopped."""
    # The entry is decided, so a failure here must not hide its outcome.
    with suppress(IpchainError, TimeoutError):
        async with asyncio.timeout(TIMEOUT_S):
            return await client.read_filing(reference)
    return None


def _describe_day(office: str, requested: date, counted: date | None) -> str:
    if counted is None:
        return f"{office} did not report the legal date that counted; it may be later than {requested}."
    if counted == requested:
        return f"The legal date that counted is {counted}."
    return f"The legal date that counted is {counted}, not {requested}."


def _describe_execution(office: str, execution: EntryExecuted) -> str:
    if execution.outcome == "refused":
        outcome = name_outcome(execution.outcome, execution.reason)
        return f"{outcome} in block {execution.height}: {_describe_reason(execution.reason)}"
    if execution.verb in DEPOSIT_VERBS:
        return f"committed in block {execution.height}"

    status = execution.status_after or "known"
    owners = f"; owned by {', '.join(format_owner(*owner) for owner in execution.owners)}" if execution.owners else ""
    remark = f". {_describe_reason(execution.reason)}" if execution.reason else ""
    return f"committed in block {execution.height}: {execution.right} is {status} at {office}{owners}{remark}"


def _describe_reason(reason: str) -> str:
    return f"{REGISTER_REASONS.get(reason, reason)} ({reason})"
