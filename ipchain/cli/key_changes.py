"""`ipchain node rotate`, `revoke`, `agree` and `enter`: replace and revoke keys.

A command writes the signed change to a file, which `ipchain consortium renew` applies. With `--at-window` a running
office enters it on the ledger instead; for consensus keys only under protocols with signed votes.

An interruption loses nothing: the new key is on disk before it is announced, and the office stores the entry.
"""

import asyncio
import shlex
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Final, Literal, TypeVar

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, flag
from ipchain.cli.passphrases import ASKED, Passphrase
from ipchain.cli.running_office import connect_when_ready, until_set_or_gone
from ipchain.cli.scenarios import check_absent, write_files
from ipchain.consensus.catalogue import MODELS
from ipchain.encoding import digest_of
from ipchain.errors import ComputerError, UsageError
from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedChange, act_of_change, signature_of
from ipchain.identity.key_history import REASONS
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.names import OfficeId
from ipchain.node.control_client import ControlClient, OfficeGone, RequestRefused
from ipchain.node.control_messages import Happened, Heard, Spoke, unpacked
from ipchain.node.first_store import remember_store
from ipchain.node.keys import ConsortiumFile, read_consortium
from ipchain.node.keys.changes import change_text, read_change
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.event_keys import new_event_key, note_entered, open_event_key
from ipchain.node.keys.key_file import MODERATE, Cost, public_half
from ipchain.node.keys.key_store import later_names, next_key, open_key
from ipchain.node.local_network.state import status_advice
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.sentences.visible_text import escape_controls
from ipchain.trace import AdmissionRefused, EntryExecuted, KeyChanged

TIMEOUT_S: Final = 60
"""How long the command waits for the entry to become final."""

Reply = TypeVar("Reply")


def key_at(data: Path, office: OfficeId, role: KeyRole) -> bytes:
    """The newest key of an office, by the ledger of the one that runs in this folder."""

    async def ask(client: ControlClient, _told: "Outcome") -> bytes:
        return (await client.key_of(office, role)).key

    return _at(data, ask)


def rotate_at(
    data: Path,
    network: str,
    office: OfficeId,
    role: KeyRole,
    folder: Path,
    passphrase: Secret | None,
    cost: Cost,
    recovery: Path | None,
) -> Exit:
    """Make a new key, let the office hold it, and enter the change."""
    old = key_at(data, office, role)
    test_keys = passphrase is None
    if recovery is None:
        agreeing = open_event_key(folder, network, office, old, passphrase, test_keys=test_keys, role=role)
    else:
        agreeing = recovery_key(data, network, office, recovery, passphrase, test_keys=test_keys)
        _check_folder(folder, network, office, role, passphrase)
    new = new_event_key(folder, network, office, passphrase, cost, role)
    change = RotateKey(office, role, old, public_half(new))
    by_new, agreed = (signature_of(change, network, office, key) for key in (new, agreeing))
    signed = SignedChange(change, by_old=agreed, by_new=by_new)
    if recovery is not None:
        signed = SignedChange(change, by_new=by_new, by_recovery=agreed)

    async def hand_over(client: ControlClient, outcome: Outcome) -> Exit:
        if role is KeyRole.RECOVERY:
            print(escape_controls(f"the new recovery key lies in {folder}; keep it offline"))
        elif (status := await client.standing()).office == office:
            if role is KeyRole.CONSENSUS and recovery is not None and status.may_vote:
                remember_store(folder, data, StoreIdentity(network, office, change.new))
            await client.take_key(new, role)
        else:
            print(escape_controls(f"{office} holds the new key from its next start on"))
        entered = await _enter(client, outcome, data, network, signed)
        if role is KeyRole.CONSENSUS and recovery is not None and outcome.ended.is_set():
            note_entered(folder, public_half(new))
        return entered

    return _at(data, hand_over)


def recovery_key(
    data: Path, network: str, office: OfficeId, folder: Path, passphrase: Secret | None, *, test_keys: bool
) -> Secret:
    """The recovery key that the ledger has for an office by now, from the medium on which it lies."""
    wanted, role = key_at(data, office, KeyRole.RECOVERY), KeyRole.RECOVERY
    return open_event_key(folder, network, office, wanted, passphrase, test_keys=test_keys, role=role)


def enter_at(data: Path, network: str, signed: SignedChange) -> Exit:
    """Enter a change that is signed already."""
    return _at(data, lambda client, outcome: _enter(client, outcome, data, network, signed))


class Outcome:
    """What becomes of the entry, by the events of the office: the last block of the old key, or why not."""

    def __init__(self) -> None:
        self.reference = ""
        self.ended = asyncio.Event()
        self.height = 0
        self.reason = ""

    def __call__(self, notification: Happened | Spoke | Heard) -> None:
        """Handle one notification."""
        if not isinstance(notification, Happened) or not self.reference:
            return
        event = unpacked(notification.event)
        if isinstance(event, EntryExecuted) and event.reference == self.reference:
            self.height, self.reason = event.height, event.reason
            if event.reason:
                self.ended.set()
        elif isinstance(event, AdmissionRefused):
            # Once the change is in a block, these are other entries, such as those that waited under the old key.
            if not self.height:
                self.reason = event.reason
        elif isinstance(event, KeyChanged) and self.height:
            # This event directly follows the entry that changed the key.
            self.height = event.height
            self.ended.set()
            if event.contested:
                print(escape_controls(f"contested since the theft: {', '.join(one[:12] for one in event.contested)}"))


async def _enter(client: ControlClient, outcome: Outcome, data: Path, network: str, signed: SignedChange) -> Exit:
    act = act_of_change(signed)
    key = act.old.hex()[:12]
    outcome.reference = f"key/{act.office}/{digest_of(act).hex()[:16]}"
    has_ended = not (await client.key_of(act.office, KeyRole(act.role))).counts
    await client.follow()
    taken = await client.hand_in(datetime.now(UTC).date(), outcome.reference, act)
    if not taken.is_in:
        raise UsageError(f"the office refused this change: {_words(outcome.reason)}")
    if taken.was_in and taken.refusal:
        raise UsageError(f"the ledger has refused this change before: {_words(taken.refusal)}")
    if taken.was_in and not taken.is_pending:
        print("the ledger has this change already")
        return Exit.HELD
    await until_set_or_gone(client, outcome.ended, TIMEOUT_S)
    if not outcome.ended.is_set():
        path = Path(f"{act.office}-{act.role}-pending.yaml")
        write_files({path: change_text(network, signed).encode()}, force=True)
        print("the office has stored the change, but it is not final: the old key still counts")
        print(escape_controls(f"See who is up with {status_advice(data)}; then: {_enter_command(path, data)}"))
        return Exit.NOT_TESTED
    if outcome.reason:
        raise UsageError(f"block {outcome.height} refused the change: {_words(outcome.reason)}")
    if has_ended:
        print(
            escape_controls(
                f"the key {key}… of {act.office} had ended before; the new one counts after block {outcome.height}"
            )
        )
    else:
        print(escape_controls(f"the key {key}… of {act.office} counts up to block {outcome.height}, and no later"))
    path = Path(f"{act.office}-{act.role}-after-{outcome.height}.yaml")
    write_files({path: change_text(network, signed).encode()}, force=True)
    print(escape_controls(f"keep {path}: 'ipchain consortium renew' needs it before any later change"))
    return Exit.HELD


def _words(reason: str) -> str:
    """The sentence of a code; the code itself where it has none here."""
    return next((words for code, words in REASONS.items() if code == reason), reason)


def _at(data: Path, exchange: Callable[[ControlClient, Outcome], Awaitable[Reply]]) -> Reply:
    async def do() -> Reply:
        outcome = Outcome()
        async with connect_when_ready(data, outcome) as client:
            return await exchange(client, outcome)

    try:
        return asyncio.run(do())
    except OfficeGone as error:
        raise ComputerError(f"{error}; name the data folder of a running office") from error
    except RequestRefused as error:
        raise ComputerError(f"the office refused: {error}") from error


Office = Annotated[str, Parameter(help="The code of the office, such as EM.")]
Role = Annotated[Literal["consensus", "event", "recovery", "reading"], Parameter(help="Which of its keys.")]
Consortium = Annotated[Path, flag("--consortium", help="The consortium file.")]
Keys = Annotated[Path | None, flag("--keys", help="The folder of the office's keys; OFFICE/keys when left out.")]
Recovery = Annotated[Path | None, flag("--recovery", help="The folder on the medium with recovery.key.json.")]
Out = Annotated[Path | None, flag("--out", "-o", help="The file for the signed change.")]

Window = Annotated[
    Path | None, flag("--at-window", help="The data folder of a running office, which enters the change.")
]
TestKeys = Annotated[bool, flag("--test-keys", help="Open and make keys without a passphrase.")]


def rotate(
    office: Office,
    role: Role,
    /,
    *,
    consortium: Consortium,
    keys: Keys = None,
    recovery: Recovery = None,
    at_window: Window = None,
    test_keys: TestKeys = False,
    out: Out = None,
    force: Force = False,
    passphrase: Passphrase = ASKED,
) -> Exit:
    """Replace a key. The old key signs the change, or the recovery key if the old one is lost."""
    file = read_consortium(consortium)
    member, which, old = _named(file, office, role)
    folder = keys or Path(member) / "keys"
    if keys is None and not folder.exists() and Path("keys").is_dir():
        # In the office's own folder, where its next start would not find what was made elsewhere.
        raise UsageError(f"there is no {folder}, but a folder 'keys'; if {member} starts from it, add '--keys keys'")
    if which is KeyRole.RECOVERY:
        # The old one agrees, and the new one belongs beside it.
        folder, recovery = recovery or folder, None
    if at_window is not None:
        _check_changes(which, file)
        secret_or_none = None if test_keys else passphrase.read()
        return rotate_at(at_window, file.network, member, which, folder, secret_or_none, MODERATE, recovery)
    if not force:
        # Before the new key is made: left behind, it would block the next attempt.
        check_absent(out or _change_file(member, which))
    secret = None if test_keys else passphrase.read()
    agreeing = _held(recovery or folder, file, member, KeyRole.RECOVERY if recovery is not None else which, secret)
    if recovery is not None:
        _check_folder(folder, file.network, member, which, secret)
    if which is KeyRole.RECOVERY:
        # No process starts with it, which would put it in the old one's place.
        new = new_event_key(folder, file.network, member, secret, MODERATE, which)
    else:
        new = next_key(folder, file.network, member, which, secret, MODERATE)
    change = RotateKey(member, which, old, public_half(new))
    by_new, agreed = (signature_of(change, file.network, member, key) for key in (new, agreeing))
    if recovery is not None:
        return _written(file, SignedChange(change, by_new=by_new, by_recovery=agreed), out, force=force)
    return _written(file, SignedChange(change, by_old=agreed, by_new=by_new), out, force=force)


def revoke(
    office: Office,
    role: Role,
    /,
    *,
    consortium: Consortium,
    recovery: Recovery = None,
    contested_after: Annotated[
        int | None,
        flag("--contested-after", help="The last block before the theft.", whole=True),
    ] = None,
    at_window: Window = None,
    test_keys: TestKeys = False,
    out: Out = None,
    force: Force = False,
    passphrase: Passphrase = ASKED,
) -> Exit:
    """Revoke a stolen key. Without the recovery key, two thirds of the other offices must agree."""
    file = read_consortium(consortium)
    member, which, old = _named(file, office, role)
    if at_window is not None:
        _check_changes(which, file)
        old = key_at(at_window, member, which)
    change = RevokeKey(member, which, old, contested_after)
    signed = SignedChange(change)
    if recovery is not None:
        secret = None if test_keys else passphrase.read()
        if at_window is not None:
            key = recovery_key(at_window, file.network, member, recovery, secret, test_keys=test_keys)
        else:
            key = _held(recovery, file, member, KeyRole.RECOVERY, secret)
        signed = SignedChange(change, by_recovery=signature_of(change, file.network, member, key))
        if at_window is not None:
            return enter_at(at_window, file.network, signed)
    return _written(file, signed, out, force=force, at_window=at_window, test_keys=test_keys)


def agree(
    office: Office,
    change: Annotated[Path, Parameter(help="The file with the revocation of another office's key.")],
    /,
    *,
    keys: Keys = None,
    at_window: Annotated[
        Path | None, flag("--at-window", help="The data folder of a running office, which says which key counts now.")
    ] = None,
    consortium: Annotated[
        Path | None,
        flag("--consortium", help="The consortium file, which names that key while the network is stopped."),
    ] = None,
    test_keys: TestKeys = False,
    passphrase: Passphrase = ASKED,
) -> Exit:
    """Sign the revocation of another office's key, with the event key of this one."""
    network, signed = read_change(change)
    if not isinstance(signed.change, RevokeKey) or signed.change.office == office:
        raise UsageError("an office agrees only to the revocation of another office's key")
    member = OfficeId(office)
    folder = keys or Path(office) / "keys"
    if at_window is not None:
        counts = key_at(at_window, member, KeyRole.EVENT)
    elif consortium is not None:
        _, _, counts = _named(read_consortium(consortium), office, KeyRole.EVENT.value)
    elif later_names(FolderOnDisk(folder), KeyRole.EVENT):
        raise UsageError(f"{office} has had several event keys; say which counts, with '--at-window' or '--consortium'")
    else:
        counts = None
    secret = None if test_keys else passphrase.read()
    if counts is None:
        key = open_key(folder, network, member, KeyRole.EVENT, secret, test_keys=test_keys)
    else:
        key = open_event_key(folder, network, member, counts, secret, test_keys=test_keys)
    others = {**signed.by_others, member: signature_of(signed.change, network, member, key)}
    more = SignedChange(signed.change, signed.by_old, signed.by_new, signed.by_recovery, others)
    write_files({change: change_text(network, more).encode()}, force=True)
    print(escape_controls(f"{office} agrees; {change} is signed by {', '.join(sorted(others))}"))
    return Exit.HELD


def enter(
    change: Annotated[Path, Parameter(help="The file with a change of a key, signed.")],
    /,
    *,
    at_window: Annotated[Path, flag("--at-window", help="The data folder of a running office, which enters it.")],
) -> Exit:
    """Enter a signed change of a key on the ledger, such as one that other offices agreed to."""
    network, signed = read_change(change)
    return enter_at(at_window, network, signed)


def _check_folder(folder: Path, network: str, office: OfficeId, role: KeyRole, passphrase: Secret | None) -> None:
    """A start opens all keys of one folder with one passphrase; the recovery key, kept elsewhere, proves neither."""
    other = KeyRole.EVENT if role is KeyRole.CONSENSUS else KeyRole.CONSENSUS
    try:
        open_key(folder, network, office, other, passphrase, test_keys=True)
    except KeyRefused as refused:
        if refused.reason == "absent":
            print(
                escape_controls(f"{folder} has no {other.value} key; {office} must start with all keys in one folder")
            )
        elif refused.reason == "passphrase":
            raise UsageError(
                f"the keys in {folder} have another passphrase than the recovery key; give both the same with "
                f"'ipchain node reseal {office} --network {network} --keys FOLDER', or move damaged files away"
            ) from None
        elif refused.reason == "owner":
            raise


def _check_changes(role: KeyRole, file: ConsortiumFile) -> None:
    model = MODELS[file.scenario.consensus.model]
    if role is not KeyRole.CONSENSUS or model.turns_keys:
        return
    raise UsageError(
        f"a network that runs under {model.name} cannot change {role.value} keys; change this one without "
        "'--at-window', and renew the consortium file"
    )


def _held(folder: Path, file: ConsortiumFile, office: OfficeId, role: KeyRole, passphrase: Secret | None) -> Secret:
    """The secret half of the newest key that the file has for an office: it may have come over the ledger."""
    _, _, wanted = _named(file, office, role.value)
    return open_event_key(folder, file.network, office, wanted, passphrase, test_keys=passphrase is None, role=role)


def _named(file: ConsortiumFile, office: str, role: str) -> tuple[OfficeId, KeyRole, bytes]:
    """The office, the role and the newest key it has there, revoked or not."""
    which = KeyRole(role)
    tenures = file.history.tenures.get((OfficeId(office), which))
    if tenures is None:
        raise UsageError(f"{office} is not a member of '{file.network}'; members: {', '.join(file.members)}")
    return OfficeId(office), which, tenures[-1].key


def _change_file(office: OfficeId, role: KeyRole) -> Path:
    return Path(f"{office}-{role.value}-change.yaml")


def _written(
    file: ConsortiumFile,
    signed: SignedChange,
    out: Path | None,
    *,
    force: bool,
    at_window: Path | None = None,
    test_keys: bool = False,
) -> Exit:
    change = signed.change
    path = out or _change_file(change.office, change.role)
    write_files({path: change_text(file.network, signed).encode()}, force=force)
    print(escape_controls(f"made {path}, which contains the signed change"))
    name = shlex.quote(str(path))
    if isinstance(change, RevokeKey) and not signed.by_recovery:
        agree = f"ipchain node agree OFFICE {name} --keys ITS-KEYS"
        options = (" --at-window ITS-DATA" if at_window else " --consortium CONSORTIUM") + " --test-keys" * test_keys
        print(escape_controls(f"Two thirds of the other offices have to sign it: {agree}{options}"))
    renew = f"Now: ipchain consortium renew CONSORTIUM {name} --after BLOCK"
    print(escape_controls(f"Then: {_enter_command(path, at_window)}" if at_window else renew))
    return Exit.HELD


def _enter_command(change: Path, data: Path) -> str:
    return f"ipchain node enter {shlex.quote(str(change))} --at-window {shlex.quote(str(data))}"
