"""`ipchain contents`: deposit, read, hand out, verify and erase confidential texts at a running office.

A deposit stays with the office, and only its fingerprint goes on the ledger. Other confidential texts are stored
on the ledger in encrypted form, and cannot be erased.
"""

import sys
from collections.abc import Awaitable, Callable
from contextlib import closing, nullcontext
from datetime import date
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.filing import parse_action, submit_request
from ipchain.cli.offices.running_office import (
    Data,
    Folder,
    Running,
    connect_when_ready,
    parse_office_code,
    resolve_data_folder,
    run_exchange,
    to_usage_error,
)
from ipchain.cli.options import Force, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.text_files import decode_text
from ipchain.foundation.user_files import Output, check_outputs, note_input, write_files
from ipchain.identity.confidential import MAX_TEXT_BYTES, DepositFingerprint
from ipchain.identity.key_history import KeyHistory
from ipchain.interop.consortium_keys import is_keys_file, parse_keys_file
from ipchain.node.control_client import ControlClient, OfficeOutdated
from ipchain.node.deposit_checks import format_repair_advice
from ipchain.node.disclosure_file import Judgement, encode_disclosure_file, parse_disclosure_file, verify_disclosure
from ipchain.node.keys.consortium import parse_consortium
from ipchain.node.keys.key_text import read_bounded
from ipchain.node.presence import format_data_option
from ipchain.node.storage.database import DatabaseFault
from ipchain.node.storage.sqlite import SqliteDatabase
from ipchain.node.storage.vault import read_packed_deposits
from ipchain.office.confidential_request import deposit_request
from ipchain.office.disclosure import Disclosure
from ipchain.office.queries import Answer, ContentsCheck, ContentsQuery, Question
from ipchain.problems import InvalidValue
from ipchain.rights.actions import Deposit, Erase, HandOut, Publish
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.confidential_action import find_confidential_contents
from ipchain.rights.records.items import DEPOSIT_KINDS, Deposited
from ipchain.scenario.data.law_editions import get_edition
from ipchain.scenario.yaml.values import parse_legal_term
from ipchain.sentences.visible_text import escape_controls

contents = App(
    name="contents",
    help="Deposit, read, verify and erase confidential texts.",
    help_epilogue=(
        "Exit codes: 0 done, or the text matches; 1 refused, unreadable here, or the text does not match; "
        "2 wrong usage; 3 cannot be decided here; 4 a local problem, such as an office that does not run."
    ),
)


Reference = Annotated[str, Parameter(help="The reference under which the text was entered, such as a step's id.")]
EnteredBy = Annotated[str | None, flag("--entered-by", help="The office that entered it, if another one.")]
Out = Annotated[Path | None, flag("--out", "-o", help="Also write a file that proves the text to others.")]

_UNREADABLE_REASONS: Final = {
    "not-named": "{office} is not among the offices that may read it",
    "unreadable": "no key of {office} opens it",
    "not-as-committed": "it holds another text than its commitment says: a fault of {entered_by}",
    "no-contents": "{entered_by} entered nothing confidential under '{reference}', as far as {office} has the ledger",
    "unknown-deposit": "the ledger refused that deposit",
    "erased": "it is erased",
    "not-held": "{office} has no copy; give it one with 'ipchain contents verify FILE --office {office} --keep{at}'",
    "damaged": "the copy of {office} is damaged; {repair}",
    "wrong-code": "the access code is wrong",
    "behind": "{office} is catching up, cut off or in quarantine, and may have missed an erasure",
}

_NEWER_KEYS_ADVICE: Final = (
    "give --consortium the renewed consortium file or a member's current keys file ('ipchain consortium keys'), "
    "or let an office look: --office CODE"
)

_VERIFICATION_RESULTS: Final[dict[Judgement, tuple[Exit, str]]] = {
    "as-entered": (Exit.SUCCESS, "This is the text that {office} entered."),
    "another-text": (Exit.FAILURE, "This is NOT the text that {office} entered."),
    "not-signed": (
        Exit.FAILURE,
        "{office} did not sign this entry with any key that this file has. If the file may be out of date, "
        + _NEWER_KEYS_ADVICE,
    ),
    "unknown-key": (
        Exit.NOT_TESTED,
        "Not proven: this file does not have the key that signed the entry. It may be a newer key of {office}, or that "
        "of a stranger. To decide, " + _NEWER_KEYS_ADVICE,
    ),
    "no-contents": (Exit.FAILURE, "This entry has no confidential text, or is not on the ledger."),
    "former-key": (
        Exit.NOT_TESTED,
        "The text matches, but the signing key of {office} was replaced or revoked. Let an office look: --office CODE",
    ),
}


@contents.command
def read(
    office: Annotated[str, Parameter(help="The code of your office, which runs on this computer.")],
    reference: Reference,
    /,
    *,
    entered_by: EnteredBy = None,
    folder: Folder = None,
    out: Out = None,
    force: Force = False,
    data: Data = None,
) -> Exit:
    """Print a confidential text that your office may read."""
    query = ContentsQuery(OfficeId(entered_by or office), reference)
    _check_proof_file(out, entered_by or office, reference, force=force)
    reply = _request_text(office, resolve_data_folder(office, folder, data), query)
    if reply.disclosed is None:
        return Exit.FAILURE
    if out is not None:
        _write_proof_file(out, reply.disclosed, force=force)
    print(escape_controls(f"{_describe_origin(reply.disclosed)}:"))
    for line in reply.disclosed.opening.text.splitlines():
        print(escape_controls(line))
    return Exit.SUCCESS


@contents.command
def verify(
    file: Annotated[Path, Parameter(help="What 'ipchain contents read --out' wrote.")],
    /,
    *,
    consortium: Annotated[
        Path | None, flag("--consortium", help="Check it by this consortium file or keys file; no ledger is needed.")
    ] = None,
    office: Annotated[
        str | None, flag("--office", help="Let this office, which runs on this computer, check it by its own ledger.")
    ] = None,
    folder: Folder = None,
    keep: Annotated[
        bool, flag("--keep", help="That office also stores the text, if the ledger gives it a copy.")
    ] = False,
    code: Annotated[str, flag("--code", help="With --keep: the access code, if the depositing office lost it.")] = "",
    data: Data = None,
) -> Exit:
    """Verify that a disclosed text is the one that was entered."""
    if (consortium is None) == (office is None):
        raise UsageError("say who checks it: --consortium FILE, or --office CODE")
    if keep and office is None:
        raise UsageError("only an office can keep a text; write --office CODE")
    try:
        disclosure = parse_disclosure_file(file.read_bytes(), str(file))
    except OSError as error:
        raise ComputerError(f"{file} cannot be read: {error.strerror}") from error

    content = disclosure.entry.content
    judgement: Judgement
    if consortium is not None:
        judgement = verify_disclosure(disclosure, _read_key_history(consortium))
    else:
        assert office is not None
        data_folder = resolve_data_folder(office, folder, data)
        reason = _query_office(office, data_folder, ContentsCheck(disclosure, keep, code)).reason
        if reason == "wrong-code":
            print("The text is kept, but its access code is lost or damaged; repeat this with --code CODE.")
            return Exit.FAILURE
        if keep and not reason:
            stored_copy = _query_office(office, data_folder, ContentsQuery(content.office, content.reference))
            if stored_copy.deposit and stored_copy.reason == "not-as-committed":
                raise ComputerError(f"{office} has not replaced its damaged copy: {OfficeOutdated()}")
        if reason in {"erased", "not-named"}:
            explanation = _UNREADABLE_REASONS[reason].format(office=office)
            print(escape_controls(f"The text matches, but is not kept: {explanation}."))
            return Exit.FAILURE
        judgement = _judge_by_reason(reason)

    exit_code, message = _VERIFICATION_RESULTS[judgement]
    print(escape_controls(message.format(office=content.office)))
    if exit_code is Exit.SUCCESS:
        print(escape_controls(f"{_describe_origin(disclosure)}."))
    return exit_code


def _read_key_history(path: Path) -> KeyHistory:
    """Read the keys in a consortium file or a keys file."""
    raw = read_bounded(path)
    if not is_keys_file(raw):
        return parse_consortium(raw, str(path)).key_history
    try:
        keys = parse_keys_file(raw)
    except msgspec.DecodeError as error:
        raise UsageError(f"{path} is neither a consortium file nor a valid keys file ({error})") from None
    if keys.is_simulated:
        raise UsageError(f"{path} has the keys of a simulated run, with which anybody can sign")
    return keys.build_history()


def _judge_by_reason(reason: str) -> Judgement:
    """Translate an office's reason for rejecting a disclosure. An empty reason means that the text is genuine."""
    if not reason:
        return "as-entered"
    if reason == "another-text":
        return "another-text"
    return "no-contents"


@contents.command
def restore(
    office: Running,
    backup: Annotated[Path, Parameter(help="What 'ipchain node backup' wrote.")],
    /,
    *,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Give a running office the deposits of a backup that it has lost, or that are damaged. Erased ones stay erased."""

    async def send_deposits(client: ControlClient) -> str:
        with closing(SqliteDatabase(backup, read_only=True)) as database:
            for key, deposit_contents in read_packed_deposits(database):
                await client.keep_contents(key, deposit_contents)
        return (await client.standing()).deposits

    try:
        problem = _call_office(office, resolve_data_folder(office, folder, data), send_deposits)
    except DatabaseFault as error:
        raise UsageError(f"{backup} is no file that 'ipchain node backup' made, or it is damaged ({error})") from None
    print(escape_controls(f"That backup was not enough: {problem}" if problem else f"{office} misses no deposit."))
    return Exit.FAILURE if problem else Exit.SUCCESS


@contents.command
def deposit(
    office: Running,
    reference: Annotated[str, Parameter(help="A new name for the deposit. It stays on the ledger.")],
    file: Annotated[Path, Parameter(help="The text; - reads standard input.", allow_leading_hyphen=True)],
    /,
    *entry: Annotated[str, Parameter(help="An act to enter with it, as for 'node file': register right=lamp ...")],
    by: Annotated[str, flag("--by", help="Who deposits it, if no act is given. It stays on the ledger.")] = "",
    kind: Annotated[str, flag("--kind", help=f"What it is: {', '.join(DEPOSIT_KINDS)}.")] = DEPOSIT_KINDS[0],
    right: Annotated[str, flag("--right", help="The right to which it belongs.")] = "",
    to: Annotated[str, flag("--to", help="Further offices that may have it: GB,JP.")] = "",
    code: Annotated[str, flag("--code", help="An access code, without which it is not handed out.")] = "",
    release: Annotated[str, flag("--release", help="It may be published after this time: '30 months'.")] = "",
    erase_after: Annotated[str, flag("--erase-after", help="It is erased after this time: '5 years'.")] = "",
    encoding: Annotated[str, flag("--encoding", help="That of the file, unless it is Unicode: windows-1252.")] = "",
    out: Out = None,
    force: Force = False,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Date a text. The office keeps it, and only its fingerprint goes on the ledger."""
    if kind not in DEPOSIT_KINDS:
        raise UsageError(f"there is no kind of deposit '{kind}'; write one of {', '.join(DEPOSIT_KINDS)}")
    if bool(entry) == bool(by) or (entry and right):
        raise UsageError("write --by PARTY for a deposit of its own, or else an act such as register right=...")

    action = parse_action(entry[0], entry[1:]) if entry else Deposit(RightId(right), PartyId(by), kind)
    text = _read_text_file(file, encoding)
    data_folder = resolve_data_folder(office, folder, data)
    request = deposit_request(
        action, _parse_offices(to), text, code=code, release=_parse_term(release), erase_after=_parse_term(erase_after)
    )
    _check_proof_file(out, office, reference, force=force)
    law = _call_office(office, data_folder, ControlClient.law).law
    if not clauses.DEPOSITS.is_in_version(law):
        law_command = f"ipchain node law {office}{format_data_option(office, data_folder)}"
        raise UsageError(f"the law {get_edition(law)} has no deposits; see '{law_command}'")

    query = ContentsQuery(OfficeId(office), reference)
    _check_same_text(_query_office(office, data_folder, query).disclosed, reference, text)
    exit_code = submit_request(office, data_folder, request, reference, has_option=False)
    if exit_code is not Exit.SUCCESS:
        return exit_code

    disclosure = _request_text(office, data_folder, query).disclosed
    if disclosure is None:
        return Exit.FAILURE
    _check_same_text(disclosure, reference, text)  # an office before version 0.6 compares no texts
    if out is not None:
        _write_proof_file(out, disclosure, force=force)
    return Exit.SUCCESS


def _check_same_text(disclosure: Disclosure | None, reference: str, text: str) -> None:
    if disclosure is not None and disclosure.opening.text != text:
        raise UsageError(f"'{reference}' names another text; choose another name")


@contents.command
def hand_out(
    office: Running,
    reference: Reference,
    /,
    *,
    to: Annotated[str, flag("--to", help="The offices that get it: GB,JP.")],
    out: Annotated[Path, flag("--out", "-o", help="The file for them, which they check and keep with 'verify'.")],
    force: Force = False,
    code: Annotated[str, flag("--code", help="The access code that they gave.")] = "",
    entered_by: EnteredBy = None,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Enter that other offices get a deposit, and write it into a file for them."""
    data_folder = resolve_data_folder(office, folder, data)
    readers = _parse_offices(to)
    _check_proof_file(out, entered_by or office, reference, force=force)
    reply = _request_text(office, data_folder, ContentsQuery(OfficeId(entered_by or office), reference, code))
    if reply.disclosed is None:
        return Exit.FAILURE

    record = _require_deposit(reply, office, reference)
    exit_code = submit_request(office, data_folder, HandOut(record.right, *record.key, readers), has_option=False)
    if exit_code is Exit.SUCCESS:
        _write_proof_file(out, reply.disclosed, force=force)
    return exit_code


@contents.command
def publish(
    office: Running,
    reference: Reference,
    /,
    *,
    by: Annotated[str, flag("--by", help="The depositor or owner who asks for it before its day of release.")] = "",
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Enter that a deposit of your office is open to everybody."""
    data_folder = resolve_data_folder(office, folder, data)
    reply = _query_office(office, data_folder, ContentsQuery(OfficeId(office), reference))
    record = _require_deposit(reply, office, reference)
    return submit_request(office, data_folder, Publish(record.right, *record.key, PartyId(by)), has_option=False)


@contents.command
def erase(
    office: Running, reference: Reference, /, *, entered_by: EnteredBy = None, folder: Folder = None, data: Data = None
) -> Exit:
    """Make every office delete the text of a deposit and its salt. This cannot be undone."""
    data_folder = resolve_data_folder(office, folder, data)
    query = ContentsQuery(OfficeId(entered_by or office), reference)
    reply = _query_office(office, data_folder, query)
    record = _require_deposit(reply, office, reference)
    if reply.reason != "erased":
        exit_code = submit_request(office, data_folder, Erase(record.right, *record.key), has_option=False)
        if exit_code is not Exit.SUCCESS:
            return exit_code

    record = _query_office(office, data_folder, query).deposit or record
    readers = "everybody" if record.published_on else ", ".join(record.holders)
    print(f"Erased at {office}, and at every other office as soon as it has this block. Access before: {readers}.")
    print("Older backups and files written with --out still have the text.")
    return Exit.SUCCESS


def _require_deposit(reply: Answer, office: str, reference: str) -> Deposited:
    if reply.deposit is not None:
        return reply.deposit
    if reply.reason in {"no-contents", "unknown-deposit"}:
        raise UsageError(f"{office} knows no deposit '{reference}'; check the name, and --entered-by")
    raise UsageError(f"'{reference}' is no deposit: its text lies encrypted on the ledger, and stays there")


def _read_text_file(file: Path, encoding: str) -> str:
    """Read the text to deposit; `-` is standard input. The encoding is never guessed: the text is signed for good."""
    note_input(file)
    max_bytes = 4 * (MAX_TEXT_BYTES + 1)  # the longest text in UTF-32, with its byte order mark
    try:
        with nullcontext(sys.stdin.buffer) if str(file) == "-" else file.open("rb") as source:
            raw = source.read(max_bytes + 1)
    except OSError as error:
        raise UsageError(f"{file} cannot be read: {error.strerror}") from error

    problem = f"{file} is no text of 1 to {MAX_TEXT_BYTES:,} bytes in UTF-8"
    try:
        text = ""
        if len(raw) <= max_bytes:
            text = decode_text(raw, encoding or "utf-8", "strict")
        if 0 < len(text.encode()) <= MAX_TEXT_BYTES and "\0" not in text:
            return text
    except LookupError:
        raise UsageError(f"there is no encoding '{encoding}'; write for example windows-1252 or gb18030") from None
    except UnicodeError:
        problem = f"{file} is no text in {encoding or 'Unicode'}; name its encoding, as in --encoding windows-1252"
    raise UsageError(f"{problem}; for any other file, deposit the line that 'sha256sum' prints")


def _parse_offices(codes: str) -> tuple[OfficeId, ...]:
    stripped_codes = (code.strip() for code in codes.split(","))
    return tuple(dict.fromkeys(parse_office_code(code) for code in stripped_codes if code))


def _parse_term(text: str) -> Term | None:
    term = parse_legal_term(text) if text else None
    if isinstance(term, InvalidValue):
        raise to_usage_error(term)
    return term


def _check_proof_file(out: Path | None, office: str, reference: str, *, force: bool) -> None:
    """Raise UsageError unless `out` can be written. Call this before anything is entered on the ledger."""
    if out is None:
        return
    if not out.absolute().parent.is_dir():
        raise UsageError(f"there is no folder {out.parent}; choose another file")
    check_outputs([_describe_proof_file(out, office, reference)], force=force)


def _write_proof_file(out: Path, disclosure: Disclosure, *, force: bool) -> None:
    entry = disclosure.entry.content
    output = _describe_proof_file(out, entry.office, entry.reference)
    write_files({output: encode_disclosure_file(disclosure)}, force=force)


def _describe_proof_file(out: Path, office: str, reference: str) -> Output:
    def is_own(path: Path) -> bool:
        """Accept only this text's proof: that of another may be the last copy."""
        try:
            entry = parse_disclosure_file(path.read_bytes(), str(path)).entry.content
        except UsageError:
            return False
        return (entry.office, entry.reference) == (office, reference)

    return Output(out, "another file with --out", is_own, follows_link=False, is_private=True)


def _request_text(office: str, data_folder: Path, query: ContentsQuery) -> Answer:
    """Ask the office for a text, and print the reason if it does not disclose it."""
    reply = _query_office(office, data_folder, query)
    if reply.disclosed is not None:
        return reply

    folder_option = format_data_option(office, data_folder)
    is_damaged = reply.deposit and reply.reason == "not-as-committed"
    explanation = _UNREADABLE_REASONS["damaged" if is_damaged else reply.reason].format(
        office=office,
        entered_by=query.entered_by,
        reference=query.reference,
        at=folder_option,
        repair=format_repair_advice(office, folder_option),
    )
    print(escape_controls(f"This text cannot be read: {explanation}."))
    return reply


def _query_office(office: str, data_folder: Path, question: Question) -> Answer:
    return _call_office(office, data_folder, lambda client: client.ask(question))


def _call_office[Reply](office: str, data_folder: Path, exchange: Callable[[ControlClient], Awaitable[Reply]]) -> Reply:
    """Connect to the office's control socket, and return the result of `exchange`."""

    async def connect_and_exchange() -> Reply:
        async with connect_when_ready(data_folder) as client:
            return await exchange(client)

    return run_exchange(office, connect_and_exchange())


def _describe_origin(disclosure: Disclosure) -> str:
    content = disclosure.entry.content
    confidential = find_confidential_contents(disclosure.entry)
    assert confidential is not None, content.reference

    day = date.fromordinal(content.legal_date).isoformat() if is_ordinal(content.legal_date) else "an impossible day"
    depositary = (content.office,) if isinstance(confidential.contents, DepositFingerprint) else ()
    readers = ", ".join(dict.fromkeys((*depositary, *confidential.contents.readers)))
    return f"Entered by {content.office} on {day} under '{content.reference}', for {readers}"
