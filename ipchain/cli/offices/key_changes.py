"""`ipchain node rotate`, `revoke`, `agree` and `enter`: replace and revoke an office's keys.

A command writes the signed change to a file, which `ipchain consortium renew` applies. With `--at-window`, a running
office enters it on the ledger instead. For consensus keys, that works only under protocols with signed votes.

An interruption loses nothing: the new key is on disk before it is announced, and the office stores the entry.
"""

import asyncio
import re
import shlex
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Final, Literal

from cyclopts import Parameter
from msgspec.structs import replace

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.passphrases import PROMPT_FOR_PASSPHRASE, PassphraseSource
from ipchain.cli.offices.running_office import connect_when_ready, wait_for_epoch, wait_until_set_or_gone
from ipchain.cli.options import Force, flag
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.trace import AdmissionRefused, EntryExecuted, KeyChanged
from ipchain.foundation.user_files import Output, check_outputs, recognise, write_files, write_with_backup
from ipchain.identity.key_changes import (
    KeyAct,
    KeyChange,
    RevokeKey,
    RotateKey,
    SignedKeyChange,
    sign_key_change,
    to_key_act,
)
from ipchain.identity.key_history import REASONS
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.interop.consortium_keys import parse_keys_file
from ipchain.ledger.key_registry import KEY_CHANGES_BY_FILE_ONLY, KEY_FAULTS
from ipchain.node.control_client import ControlClient, OfficeGone, RequestRefused
from ipchain.node.control_messages import Happened, Heard, RequestAccepted, Spoke, unpacked
from ipchain.node.first_store import remember_store
from ipchain.node.keys import ConsortiumFile, read_consortium
from ipchain.node.keys.changes import format_change_file, read_change, state_members
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.event_keys import create_event_key, open_event_key, record_recovered_key
from ipchain.node.keys.key_file import MODERATE_COST, Argon2Cost, derive_public_key
from ipchain.node.keys.key_store import adopt_pending_key, create_next_key, list_later_key_files, open_key
from ipchain.node.local_network.state import format_status_advice
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.office.mempool import DROPPED, NO_KEY, NOT_ADMITTED
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.office.used_references import NUMBER_USED
from ipchain.rights.office_law.clauses import MEMBERS_REVOKE
from ipchain.sentences.visible_text import escape_controls

TIMEOUT_S: Final = 60
"""How long the command waits for the entry to become final."""

_RECHECK_S: Final = 1
"""How often it asks meanwhile whether the office has dropped the entry."""

_REFUSALS: Final[dict[str, str]] = {
    **{str(code): sentence for code, sentence in REASONS.items()},
    "not-authorised": (
        f"{REASONS['not-authorised']}. That takes the recovery key; or else the unrevoked old key for a rotation, "
        "and two thirds of the other members for a revocation"
    ),
    NO_KEY: "it holds no valid event key; enter the change at another office",
    NOT_ADMITTED: "the members have not admitted it yet; enter the change at another office",
    KEY_CHANGES_BY_FILE_ONLY: "under this protocol, a consensus key changes only with 'ipchain consortium renew'",
    DROPPED: "it was invalid for a time; enter it again",
}


def fetch_current_key(data: Path, office: OfficeId, role: KeyRole) -> bytes:
    """Fetch an office's newest public key from the ledger of the office that runs in the folder `data`."""

    async def fetch_key(client: ControlClient, _watcher: KeyChangeWatcher) -> bytes:
        return (await client.key_of(office, role)).key

    return _call_office(data, fetch_key)


def rotate_on_ledger(
    data: Path,
    network: str,
    office: OfficeId,
    role: KeyRole,
    folder: Path,
    passphrase: Secret | None,
    cost: Argon2Cost,
    recovery: Path | None,
) -> Exit:
    """Create a new key, hand it to the office that runs in the folder `data`, and enter the change on the ledger.

    The old key authorises the change, or the recovery key if `recovery` names its folder. A `passphrase` of None
    means test keys.
    """
    old_key = fetch_current_key(data, office, role)
    test_keys = passphrase is None
    if recovery is None:
        authorising_key = open_event_key(folder, network, office, old_key, passphrase, test_keys=test_keys, role=role)
    else:
        authorising_key = open_recovery_key(data, network, office, recovery, passphrase, test_keys=test_keys)
        _check_key_folder(folder, network, office, role, passphrase)

    new_key = create_event_key(folder, network, office, passphrase, cost, role)
    change = RotateKey(office, role, old_key, derive_public_key(new_key))
    signed = _sign_rotation(change, network, new_key, authorising_key, is_recovery=recovery is not None)
    recovers_consensus_key = role is KeyRole.CONSENSUS and recovery is not None

    async def hand_over(client: ControlClient, watcher: KeyChangeWatcher) -> Exit:
        if role is KeyRole.RECOVERY:
            print(escape_controls(f"the new recovery key lies in {folder}; keep it offline"))
        else:
            status = await client.standing()
            if status.office == office:
                if recovers_consensus_key and status.may_vote:
                    remember_store(folder, data, StoreIdentity(network, office, change.new))
                await client.take_key(new_key, role)
            else:
                print(escape_controls(f"{office} holds the new key from its next start on"))

        try:
            return await _submit_and_wait(client, watcher, data, network, signed)
        finally:  # the wait for the epoch may be interrupted
            if recovers_consensus_key and watcher.finished_event.is_set() and not watcher.refusal_reason:
                record_recovered_key(folder, derive_public_key(new_key))

    return _call_office(data, hand_over)


def _sign_rotation(
    change: RotateKey, network: str, new_key: Secret, authorising_key: Secret, *, is_recovery: bool
) -> SignedKeyChange:
    """Sign the change with the new key, and with the old key or the recovery key."""
    new_signature = sign_key_change(change, network, change.office, new_key)
    authorisation = sign_key_change(change, network, change.office, authorising_key)
    if is_recovery:
        return SignedKeyChange(change, by_new=new_signature, by_recovery=authorisation)
    return SignedKeyChange(change, by_old=authorisation, by_new=new_signature)


def open_recovery_key(
    data: Path, network: str, office: OfficeId, folder: Path, passphrase: Secret | None, *, test_keys: bool
) -> Secret:
    """Open the private key in `folder` that matches the office's current recovery key on the ledger."""
    public_key = fetch_current_key(data, office, KeyRole.RECOVERY)
    return open_event_key(folder, network, office, public_key, passphrase, test_keys=test_keys, role=KeyRole.RECOVERY)


def submit_key_change(data: Path, network: str, signed: SignedKeyChange) -> Exit:
    """Enter a signed change on the ledger, through the office that runs in the folder `data`."""
    return _call_office(data, lambda client, watcher: _submit_and_wait(client, watcher, data, network, signed))


class KeyChangeWatcher:
    """Watches the office's notifications for the outcome of the key change with this `reference`.

    Once `finished_event` is set, `height` is the last block of the old key, or `refusal_reason` says why the change was
    refused.
    """

    def __init__(self) -> None:
        self.reference = ""
        self.finished_event = asyncio.Event()
        self.height = 0
        self.refusal_reason = ""

    def __call__(self, notification: Happened | Spoke | Heard) -> None:
        """Handle one notification."""
        if not isinstance(notification, Happened) or not self.reference:
            return
        event = unpacked(notification.event)
        if isinstance(event, EntryExecuted) and event.reference == self.reference:
            if event.reason in {NUMBER_USED, *KEY_FAULTS}:
                return  # the office signs it again
            self.height = event.height
            self.refusal_reason = event.reason
            if event.reason:
                self.finished_event.set()
        elif isinstance(event, AdmissionRefused):
            # Once the change is in a block, these are other entries, such as those that waited under the old key.
            if not self.height:
                self.refusal_reason = event.reason
        elif isinstance(event, KeyChanged) and self.height:
            # This event directly follows the entry that changed the key.
            self.height = event.height
            self.finished_event.set()
            if event.contested:
                entries = ", ".join(entry[:12] for entry in event.contested)
                print(escape_controls(f"contested since the theft: {entries}"))


async def _submit_and_wait(
    client: ControlClient, watcher: KeyChangeWatcher, data: Path, network: str, signed: SignedKeyChange
) -> Exit:
    """Submit the change, wait for its outcome, and save it as a file. Raises UsageError if it is refused."""
    act = to_key_act(signed)
    current_key = await client.key_of(act.office, KeyRole(act.role))
    if signed.by_others:
        law = await client.law()
        signed = state_members(signed, law.members if MEMBERS_REVOKE.is_in_version(law.law) else ())
    await client.follow()

    receipt = await _submit(client, watcher, act)
    if not receipt.is_in:
        reason = receipt.refusal or watcher.refusal_reason
        raise UsageError(f"the office refused this change: {_describe_reason(reason)}")
    if receipt.was_in and not receipt.is_pending:
        print("the ledger has this change already")
        last_height = await _find_last_height(client, signed.change, receipt.height)
        return await _save_and_wait_for_epoch(client, data, network, signed, last_height)

    await _wait_for_outcome(client, watcher, act)
    if not watcher.finished_event.is_set():
        path = Path(f"{act.office}-{act.role}-pending.yaml")
        _keep_change(path, network, signed)
        print("the office has stored the change, but it is not committed: the old key still counts")
        print(
            escape_controls(
                f"See who is up with {format_status_advice(data)}; then: {_format_enter_command(path, data)}"
            )
        )
        return Exit.NOT_TESTED
    if watcher.refusal_reason:
        raise UsageError(f"block {watcher.height} refused the change: {_describe_reason(watcher.refusal_reason)}")

    subject = f"the key {act.old.hex()[:12]}… of {act.office}"
    if isinstance(signed.change, RevokeKey) and act.old != current_key.key:
        print(escape_controls(f"{subject} had been replaced before, and is now revoked"))
        if current_key.counts:
            advice = "unless the recovery key set it, a thief may hold it: revoke it too"
            print(escape_controls(f"the newer key {current_key.key.hex()[:12]}… still counts; {advice}"))
    elif current_key.counts:
        print(escape_controls(f"{subject} counts up to block {watcher.height}, and no later"))
    else:
        print(escape_controls(f"{subject} had ended before; the new one counts after block {watcher.height}"))
    return await _save_and_wait_for_epoch(client, data, network, signed, watcher.height)


async def _find_last_height(client: ControlClient, change: KeyChange, entry_height: Height) -> Height | None:
    """Find the last block before a committed change applies. None if it revoked a consensus key that had ended."""
    if change.role is not KeyRole.CONSENSUS:
        return entry_height
    tenures = parse_keys_file(await client.keys_file()).build_history().tenures[change.office, change.role]
    if isinstance(change, RotateKey):
        return next(tenure.from_height - 1 for tenure in tenures if tenure.key == change.new)
    until_height = next(tenure.until_height for tenure in tenures if tenure.key == change.old)
    return until_height - 1 if until_height and until_height > entry_height else None


async def _save_and_wait_for_epoch(
    client: ControlClient, data: Path, network: str, signed: SignedKeyChange, last_height: Height | None
) -> Exit:
    """Save a committed change. A consensus key needs its epoch: a restart before could leave no quorum to reach it."""
    retry = "repeat this command"
    if last_height:
        path = Path(f"{signed.change.office}-{signed.change.role.value}-after-{last_height}.yaml")
        _keep_change(path, network, signed)
        print(escape_controls(f"keep {path}: 'ipchain consortium renew' needs it before any later change"))
        retry = _format_enter_command(path, data)

    with suppress(TimeoutError, OfficeGone):
        if signed.change.role is not KeyRole.CONSENSUS or not (await wait_for_epoch(client)).blocks_to_epoch:
            return Exit.SUCCESS
    print("the change is committed, but blocks have stopped before its epoch: do not renew the consortium file yet")
    print(escape_controls(f"See who is up with {format_status_advice(data)}; then: {retry}"))
    return Exit.NOT_TESTED


async def _submit(client: ControlClient, watcher: KeyChangeWatcher, act: KeyAct) -> RequestAccepted:
    """Submit the change. One that was refused before gets a new reference, because it may be valid by now."""
    first_reference = f"key/{act.office}/{digest_of(act).hex()[:16]}"
    watcher.reference = first_reference
    attempt = 1
    while True:
        receipt = await client.hand_in(datetime.now(UTC).date(), watcher.reference, act)
        if not (receipt.was_in and receipt.refusal):
            return receipt
        attempt += 1
        watcher.reference = f"{first_reference}/{attempt}"


async def _wait_for_outcome(client: ControlClient, watcher: KeyChangeWatcher, act: KeyAct) -> None:
    """Wait for a block with the change, the timeout or the office's stop. Raises UsageError if the office drops it."""
    with suppress(TimeoutError, OfficeGone):
        async with asyncio.timeout(TIMEOUT_S):
            while not watcher.finished_event.is_set():
                with suppress(RequestRefused):  # the office is busy, and still has the change
                    receipt = await client.hand_in(datetime.now(UTC).date(), watcher.reference, act)
                    if receipt.refusal and not watcher.finished_event.is_set():
                        raise UsageError(f"the office refused this change: {_describe_reason(receipt.refusal)}")
                await wait_until_set_or_gone(client, watcher.finished_event, _RECHECK_S)


def _describe_reason(reason: str) -> str:
    """Return the sentence for a refusal code, or the code itself if it has none."""
    return _REFUSALS.get(reason, reason)


def _call_office[Reply](data: Path, exchange: Callable[[ControlClient, KeyChangeWatcher], Awaitable[Reply]]) -> Reply:
    """Connect to the office that runs in the folder `data`, and return the result of `exchange`."""

    async def connect_and_exchange() -> Reply:
        watcher = KeyChangeWatcher()
        async with connect_when_ready(data, watcher) as client:
            return await exchange(client, watcher)

    try:
        return asyncio.run(connect_and_exchange())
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

LiveOfficeFolder = Annotated[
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
    at_window: LiveOfficeFolder = None,
    test_keys: TestKeys = False,
    out: Out = None,
    force: Force = False,
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Replace a key. The old key signs the change, or the recovery key if the old one is lost."""
    consortium_file = read_consortium(consortium)
    network = consortium_file.network
    member, key_role, old_key = _find_member_key(consortium_file, office, role)
    folder = keys or Path(member) / "keys"
    if keys is None and not folder.exists() and Path("keys").is_dir():
        # This looks like the office's own folder. Its next start would not find a key that was created elsewhere.
        raise UsageError(f"there is no {folder}, but a folder 'keys'; if {member} starts from it, add '--keys keys'")
    if key_role is KeyRole.RECOVERY:
        # The old recovery key signs as the old key, and the new one is stored beside it.
        folder = recovery or folder
        recovery = None

    if at_window is not None:
        _check_live_change_supported(key_role, consortium_file)
        secret = None if test_keys else passphrase.read()
        return rotate_on_ledger(at_window, network, member, key_role, folder, secret, MODERATE_COST, recovery)

    secret = None if test_keys else passphrase.read()
    # Check before the new key is created: left behind, that key would block the next attempt.
    check_outputs([_describe_change_file(out, network, member, key_role, is_rotation=True)], force=force)
    # The office may not have started since the last renewal.
    adopt_pending_key(folder, consortium_file, member, key_role, secret, test_keys=test_keys)
    if recovery is None:
        authorising_key = _open_current_key(folder, consortium_file, member, key_role, secret)
    else:
        authorising_key = _open_current_key(recovery, consortium_file, member, KeyRole.RECOVERY, secret)
        _check_key_folder(folder, network, member, key_role, secret)

    if key_role is KeyRole.RECOVERY:
        # `create_next_key` needs an office start to replace the old key, but none starts with a recovery key.
        new_key = create_event_key(folder, network, member, secret, MODERATE_COST, key_role)
    else:
        new_key = create_next_key(folder, network, member, key_role, secret, MODERATE_COST)
    change = RotateKey(member, key_role, old_key, derive_public_key(new_key))
    signed = _sign_rotation(change, network, new_key, authorising_key, is_recovery=recovery is not None)
    return _write_change(consortium_file, signed, out, force=force)


def revoke(
    office: Office,
    role: Role,
    /,
    *,
    consortium: Consortium,
    recovery: Recovery = None,
    contested_after: Annotated[
        int | None,
        flag(
            "--contested-after",
            help="The last block before the theft; later entries are contested, under any key.",
            whole=True,
        ),
    ] = None,
    at_window: LiveOfficeFolder = None,
    test_keys: TestKeys = False,
    out: Out = None,
    force: Force = False,
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Revoke a stolen key. Without the recovery key, two thirds of the other members must agree."""
    consortium_file = read_consortium(consortium)
    network = consortium_file.network
    member, key_role, old_key = _find_member_key(consortium_file, office, role)
    if at_window is not None:
        _check_live_change_supported(key_role, consortium_file)
        old_key = fetch_current_key(at_window, member, key_role)
    change = RevokeKey(member, key_role, old_key, contested_after)
    if recovery is None:
        unsigned = SignedKeyChange(change)
        return _write_change(consortium_file, unsigned, out, force=force, at_window=at_window, test_keys=test_keys)

    secret = None if test_keys else passphrase.read()
    if at_window is not None:
        signing_key = open_recovery_key(at_window, network, member, recovery, secret, test_keys=test_keys)
    else:
        signing_key = _open_current_key(recovery, consortium_file, member, KeyRole.RECOVERY, secret)
    signed = SignedKeyChange(change, by_recovery=sign_key_change(change, network, member, signing_key))

    if at_window is not None:
        return submit_key_change(at_window, network, signed)
    return _write_change(consortium_file, signed, out, force=force, test_keys=test_keys)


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
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Sign the revocation of another office's key, with the event key of this one."""
    network, signed = read_change(change)
    if not isinstance(signed.change, RevokeKey) or signed.change.office == office:
        raise UsageError("an office agrees only to the revocation of another office's key")

    member = OfficeId(office)
    folder = keys or Path(office) / "keys"
    if at_window is not None:
        public_key = fetch_current_key(at_window, member, KeyRole.EVENT)
    elif consortium is not None:
        _, _, public_key = _find_member_key(read_consortium(consortium), office, KeyRole.EVENT.value)
    elif list_later_key_files(FolderOnDisk(folder), KeyRole.EVENT):
        raise UsageError(f"{office} has had several event keys; say which counts, with '--at-window' or '--consortium'")
    else:
        public_key = None

    secret = None if test_keys else passphrase.read()
    if public_key is None:
        signing_key = open_key(folder, network, member, KeyRole.EVENT, secret, test_keys=test_keys)
    else:
        signing_key = open_event_key(folder, network, member, public_key, secret, test_keys=test_keys)

    signatures = {**signed.by_others, member: sign_key_change(signed.change, network, member, signing_key)}
    countersigned = replace(signed, by_others=signatures)
    output = Output(change, may_replace_input=True)
    write_files({output: format_change_file(network, countersigned).encode()}, force=True)
    print(escape_controls(f"{office} agrees; {change} is signed by {', '.join(sorted(signatures))}"))
    return Exit.SUCCESS


def enter(
    change: Annotated[Path, Parameter(help="The file with a change of a key, signed.")],
    /,
    *,
    at_window: Annotated[Path, flag("--at-window", help="The data folder of a running office, which enters it.")],
) -> Exit:
    """Enter a signed change of a key on the ledger, such as one that other offices agreed to."""
    network, signed = read_change(change)
    return submit_key_change(at_window, network, signed)


def _check_key_folder(folder: Path, network: str, office: OfficeId, role: KeyRole, passphrase: Secret | None) -> None:
    """Check that the folder has the office's other keys, and that the passphrase opens them.

    An office starts with all keys in one folder and under one passphrase. Opening the recovery key, which is kept
    elsewhere, proves neither.
    """
    other_role = KeyRole.EVENT if role is KeyRole.CONSENSUS else KeyRole.CONSENSUS
    try:
        open_key(folder, network, office, other_role, passphrase, test_keys=True)
    except KeyRefused as error:
        if error.reason == "absent":
            warning = f"{folder} has no {other_role.value} key; {office} must start with all keys in one folder"
            print(escape_controls(warning))
        elif error.reason == "passphrase":
            raise UsageError(
                f"the keys in {folder} have another passphrase than the recovery key; give both the same with "
                f"'ipchain node reseal {office} --network {network} --keys FOLDER', or move damaged files away"
            ) from None
        elif error.reason == "owner":
            raise


def _check_live_change_supported(role: KeyRole, file: ConsortiumFile) -> None:
    """Raise UsageError if the consensus protocol cannot change this key while the network runs."""
    model = MODELS[file.scenario.consensus.protocol]
    if role is not KeyRole.CONSENSUS or model.turns_keys:
        return
    raise UsageError(
        f"a network that runs under {model.name} cannot change {role.value} keys; change this one without "
        "'--at-window', and renew the consortium file"
    )


def _open_current_key(
    folder: Path, file: ConsortiumFile, office: OfficeId, role: KeyRole, passphrase: Secret | None
) -> Secret:
    """Open the private key for the office's newest key in the consortium file, which may have come from the ledger."""
    _, _, public_key = _find_member_key(file, office, role.value)
    return open_event_key(folder, file.network, office, public_key, passphrase, test_keys=passphrase is None, role=role)


def _find_member_key(file: ConsortiumFile, office: str, role: str) -> tuple[OfficeId, KeyRole, bytes]:
    """Return the office, the role, and the office's newest public key in that role, whether revoked or not."""
    key_role = KeyRole(role)
    tenures = file.key_history.tenures.get((OfficeId(office), key_role))
    if tenures is None:
        raise UsageError(f"{office} is not a member of '{file.network}'; members: {', '.join(file.members)}")
    return OfficeId(office), key_role, tenures[-1].key


def _describe_change_file(
    path: Path | None, network: str, office: OfficeId, role: KeyRole, *, is_rotation: bool
) -> Output:
    """Describe the file of a change. It may replace a like change, unless other offices have signed that."""
    verb = "replaces" if is_rotation else "revokes"
    heading = re.escape(f"# {office} {verb} its {role.value} key in the network '{network}'.")
    is_own = recognise(rf"(?s)\A{heading}(?!.*\n  ['\"]?[A-Z])")
    return Output(path or Path(f"{office}-{role.value}-change.yaml"), "another file with --out", is_own)


def _keep_change(path: Path, network: str, signed: SignedKeyChange) -> None:
    """Write a change that an office has already accepted."""
    if note := write_with_backup(Output(path, follows_link=False), format_change_file(network, signed).encode()):
        print(escape_controls(note))


def _write_change(
    file: ConsortiumFile,
    signed: SignedKeyChange,
    out: Path | None,
    *,
    force: bool,
    at_window: Path | None = None,
    test_keys: bool = False,
) -> Exit:
    """Write the change to a file, and print the commands that put it in force."""
    change = signed.change
    is_rotation = isinstance(change, RotateKey)
    output = _describe_change_file(out, file.network, change.office, change.role, is_rotation=is_rotation)
    path = output.path
    write_files({output: format_change_file(file.network, signed).encode()}, force=force)
    print(escape_controls(f"made {path}, which contains the signed change"))

    quoted_path = shlex.quote(str(path))
    if isinstance(change, RevokeKey) and not signed.by_recovery:
        agree_command = f"ipchain node agree OFFICE {quoted_path} --keys ITS-KEYS"
        agree_command += " --at-window ITS-DATA" if at_window else " --consortium CONSORTIUM"
        if test_keys:
            agree_command += " --test-keys"
        print(escape_controls(f"Two thirds of the other members have to sign it: {agree_command}"))

    if at_window:
        print(escape_controls(f"Then: {_format_enter_command(path, at_window)}"))
    else:
        print(escape_controls(f"Now: ipchain consortium renew CONSORTIUM {quoted_path} --after BLOCK"))
        if change.role is KeyRole.CONSENSUS and not signed.by_old:
            recover_command = f"ipchain consortium recover CONSORTIUM BACKUPS {quoted_path} OTHER-CHANGES"
            print(escape_controls(f"Or, if you are restoring the whole network: {recover_command}"))
    return Exit.SUCCESS


def _format_enter_command(change: Path, data: Path) -> str:
    return f"ipchain node enter {shlex.quote(str(change))} --at-window {shlex.quote(str(data))}"
