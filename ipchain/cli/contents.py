"""`ipchain contents`: reads a confidential text, and verifies a disclosed one."""

import asyncio
import os
from datetime import date
from pathlib import Path
from typing import Annotated, Final

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.cli.running_office import connect_when_ready
from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.node.disclosure_file import Judgement, file_of, judged, shown_in
from ipchain.node.keys import read_consortium
from ipchain.office.disclosure import Disclosure
from ipchain.office.queries import Answer, ContentsCheck, ContentsQuery, Question
from ipchain.report.visible_text import visible_text
from ipchain.rights.calendar import is_ordinal
from ipchain.rights.confidential_action import confidential_contents_of

contents = App(
    name="contents",
    help="Read confidential texts, and verify disclosed ones.",
    help_epilogue=(
        "Exit codes: 0 read, or the text that was entered; 1 not to be read here, or another text; 2 wrong usage; "
        "3 cannot be decided here; 4 a local problem, such as an office that does not run."
    ),
)

Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE if left out.")]

_UNREAD: Final = {
    "not-named": "{office} is not among the offices that may read it",
    "unreadable": "no key of {office} opens it",
    "not-as-committed": "it holds another text than its commitment says: a fault of {entered_by}",
    "no-contents": "{entered_by} entered nothing confidential under '{reference}', as far as {office} has the ledger",
}

_SAID: Final[dict[Judgement, tuple[Exit, str]]] = {
    "as-entered": (Exit.HELD, "This is the text that {office} entered."),
    "another-text": (Exit.NOT_HELD, "This is NOT the text that {office} entered."),
    "not-signed": (Exit.NOT_HELD, "{office} did not sign this entry with any key that the consortium file has."),
    "no-contents": (Exit.NOT_HELD, "This entry has no confidential text, or is not on the ledger."),
    "former-key": (
        Exit.NOT_TESTED,
        "The text fits, but {office} has replaced the key that signed it. Let an office look: --office CODE",
    ),
}


@contents.command
def read(
    office: Annotated[str, Parameter(help="The code of your office, which runs on this computer.")],
    reference: Annotated[str, Parameter(help="The reference under which the text was entered, such as a step's id.")],
    /,
    *,
    entered_by: Annotated[str | None, flag("--entered-by", help="The office that entered it, if another one.")] = None,
    folder: Folder = None,
    out: Annotated[Path | None, flag("--out", "-o", help="Also write a file that proves the text to others.")] = None,
) -> Exit:
    """Print a confidential text that your office may read."""
    source = OfficeId(entered_by or office)
    reply = _asked(office, folder, ContentsQuery(source, reference))
    if reply.disclosed is None:
        why = _UNREAD[reply.reason].format(office=office, entered_by=source, reference=reference)
        print(visible_text(f"This text cannot be read: {why}."))
        return Exit.NOT_HELD
    if out is not None:
        _write(out, file_of(reply.disclosed))
    print(visible_text(f"{_whence(reply.disclosed)}:"))
    for line in reply.disclosed.opening.text.splitlines():
        print(visible_text(line))
    return Exit.HELD


@contents.command
def verify(
    file: Annotated[Path, Parameter(help="What 'ipchain contents read --out' wrote.")],
    /,
    *,
    consortium: Annotated[
        Path | None, flag("--consortium", help="Check it by the offices' keys in this file; no ledger is needed.")
    ] = None,
    office: Annotated[
        str | None, flag("--office", help="Let this office, which runs on this computer, check it by its own ledger.")
    ] = None,
    folder: Folder = None,
) -> Exit:
    """Verify that a disclosed text is the one that was entered."""
    if (consortium is None) == (office is None):
        raise UsageError("say who checks it: --consortium FILE, or --office CODE")
    try:
        shown = shown_in(file.read_bytes(), str(file))
    except OSError as error:
        raise ComputerError(f"{file} cannot be read: {error.strerror}") from error
    found: Judgement
    if consortium is not None:
        found = judged(shown, read_consortium(consortium))
    else:
        assert office is not None
        reason = _asked(office, folder, ContentsCheck(shown)).reason
        found = "as-entered" if not reason else "another-text" if reason == "another-text" else "no-contents"
    code, said = _SAID[found]
    print(visible_text(said.format(office=shown.entry.content.office)))
    if code is Exit.HELD:
        print(visible_text(f"{_whence(shown)}."))
    return code


def _asked(office: str, folder: Path | None, question: Question) -> Answer:
    """Query the office on its control socket."""
    data = (folder or Path("network") / "offices" / office) / "data"

    async def ask() -> Answer:
        async with connect_when_ready(data) as window:
            return await window.ask(question)

    try:
        return asyncio.run(ask())
    except (OfficeGone, RequestRefused) as error:
        raise ComputerError(f"{office} does not answer: {error}; start it with 'ipchain node {office}'") from error


def _whence(shown: Disclosure) -> str:
    content, letter = shown.entry.content, confidential_contents_of(shown.entry)
    assert letter is not None, content.reference
    day = date.fromordinal(content.legal_date).isoformat() if is_ordinal(content.legal_date) else "an impossible day"
    readers = ", ".join(letter.contents.readers)
    return f"Entered by {content.office} on {day} under '{content.reference}', for {readers}"


def _write(path: Path, content: bytes) -> None:
    """Create a new file with mode 0600."""
    try:
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
    except FileExistsError:
        raise UsageError(f"{path} is already there; choose another file") from None
    except OSError as error:
        raise ComputerError(f"cannot write {path}: {error.strerror}") from error
    with os.fdopen(descriptor, "wb") as file:
        file.write(content)
