"""`ipchain node OFFICE`: open the keys and store of one real office, and run it until it is stopped.

The node itself is in `ipchain.node`.
"""

import asyncio
import atexit
import os
import resource
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Annotated, Any, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.hangup import survive_hangup
from ipchain.cli.offices.passphrases import PROMPT_FOR_PASSPHRASE, PassphraseSource
from ipchain.cli.options import flag
from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.broker.address import Credentials, is_loopback, parse_broker_address
from ipchain.node.config import NodeConfig
from ipchain.node.failpoints import Failpoint
from ipchain.node.first_store import create_first_store, remember_store
from ipchain.node.keys import open_cipher, open_signer, read_consortium
from ipchain.node.keys.event_keys import load_event_keys
from ipchain.node.log import Log, LogStream, capture_library_output
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.node import Node
from ipchain.node.presence import mark_present
from ipchain.node.start import configure_process, run_node
from ipchain.node.storage.disk import check_access
from ipchain.node.storage.errors import StorageStopped
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.sentences.visible_text import escape_controls
from ipchain.version import VERSION

EXIT_CODES_HELP: Final = (
    "Exit codes: 0 done, or stopped as requested; 1 refused, not found or incomplete; 2 wrong usage; "
    "3 not committed in time; 4 a problem with permissions, keys, broker, store or memory; 70 a bug in ipchain; "
    "74 the disk failed."
)


FAILPOINT_VARIABLE: Final = "IPCHAIN_FAILPOINT"
"""The environment variable that names a point at which to crash. Only an office with test keys obeys it."""

_STDERR_FILENO: Final = 2


def run(
    office: Annotated[str, Parameter(help="The code of the office, such as EM.")],
    /,
    *,
    consortium: Annotated[Path, flag("--consortium", help="The consortium file, the same at every office.")],
    broker: Annotated[str, flag("--broker", help="Where the broker listens, such as broker.example:8883.")],
    folder: Annotated[
        Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE when left out.")
    ] = None,
    data: Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")] = None,
    keys: Annotated[Path | None, flag("--keys", help="Its keys; 'keys' in its folder when left out.")] = None,
    credentials: Annotated[
        Path | None, flag("--credentials", help="Its certificate; 'credentials' in its folder when left out.")
    ] = None,
    new: Annotated[
        bool, flag("--new", help="Create the store: at the first start, or with a replaced consensus key.")
    ] = False,
    wait: Annotated[
        bool, flag("--wait", help="Open the store, then wait for a start command on the control socket.")
    ] = False,
    status_port: Annotated[
        int | None,
        flag("--status-port", help="Serve /metrics and /health on this loopback port; 0 for any.", whole=True),
    ] = None,
    record: Annotated[
        Path | None, flag("--record", help="Record the office's inputs in this folder, for 'ipchain replay'.")
    ] = None,
    test_keys: Annotated[bool, flag("--test-keys", help="Accept unencrypted keys; needs a local broker.")] = False,
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Run one office until SIGTERM or Ctrl-C."""
    # A core dump would contain keys.
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

    consortium_file = read_consortium(consortium)
    office_id = OfficeId(office)
    address = parse_broker_address(broker)
    office_folder = folder or Path("network") / "offices" / office_id
    data = data or office_folder / "data"
    keys = keys or office_folder / "keys"
    check_access(data, keys)
    if test_keys and not is_loopback(address.host):
        raise UsageError("--test-keys is for offices that all run on this computer")

    secret = None if test_keys else passphrase.read()
    drain_log = _unblock_standard_error()
    log = Log(office_id, sys.stderr.write)
    with survive_hangup(lambda: log.note("sighup-ignored")), capture_library_output(log):
        # Log this before the keys are opened: that takes a second for each, and much longer on a busy computer.
        log.note("starting", folder=str(data), version=VERSION)
        with mark_present(data):
            signer = open_signer(keys, consortium_file, office_id, secret, test_keys=test_keys)
            cipher = open_cipher(keys, consortium_file, office_id, secret, test_keys=test_keys)
            if not cipher.reads:
                log.note("no-reading-key")

            tls_credentials = Credentials(credentials or office_folder / "credentials") if address.secured else None
            failpoint_name = os.environ.get(FAILPOINT_VARIABLE) if test_keys else None
            config = NodeConfig(
                consortium=consortium_file.build_wire_consortium(),
                scenario=consortium_file.scenario,
                signer=signer,
                verifier=consortium_file.build_verifier(),
                folder=data,
                broker=BrokerLogin(address, tls_credentials),
                cipher=cipher,
                waits_for_begin=wait,
                status_port=status_port,
                recordings_folder=record,
                store_replaced_at_height=consortium_file.find_store_height(office_id),
                keys=load_event_keys(keys, consortium_file, office_id, signer, secret, test_keys=test_keys),
                failpoint=Failpoint(failpoint_name) if failpoint_name else None,
                notes_day=not test_keys,
            )

            identity = consortium_file.build_store_identity(office_id)
            if new:
                create_first_store(keys, config.folder, identity)

        stop_on_signal = _StopOnSignal()

        def on_ready(node: Node) -> None:
            # Not before: a store of another key in the folder would cost this key its own.
            remember_store(keys, config.folder, identity)
            if config.keys is not None and config.keys.recovered_key and node.build_status(0).may_vote:
                remember_store(
                    keys, config.folder, StoreIdentity(consortium_file.network, office_id, config.keys.recovered_key)
                )
            stop_on_signal(node)
            asyncio.get_running_loop().set_exception_handler(partial(_handle_loop_error, node))

        try:
            with mark_present(data), configure_process():
                asyncio.run(run_node(config, identity, log, on_ready))
        except StorageStopped as error:
            print(escape_controls(f"ipchain: the store of {office_id} failed: {error}"), file=sys.stderr)
            print(f"(exit {error.exit_code})", file=sys.stderr)
            drain_log()
            # Exit at once: a thread may hang on the disk that failed.
            os._exit(error.exit_code)
    return Exit.SUCCESS


def _handle_loop_error(node: Node, loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """Stop an office that is out of memory. asyncio would only drop the connection or callback that met the limit."""
    if isinstance(error := context.get("exception"), MemoryError):
        node.fail(error)
    else:
        loop.default_exception_handler(context)


def _unblock_standard_error() -> Callable[[], None]:
    """Replace stderr with a stream that never blocks, and return a function that waits until its output is written.

    The replacement is permanent, because libraries and the final error message write there too.
    """
    with suppress(OSError):  # a caller in this process may have redirected it
        if sys.stderr.fileno() == _STDERR_FILENO:
            sys.stderr = stream = LogStream(_STDERR_FILENO)
            return atexit.register(stream.drain)
    return sys.stderr.flush


class _StopOnSignal:
    """Stops the office on SIGTERM or SIGINT, also while its store is being reopened."""

    def __init__(self) -> None:
        self._node: Node | None = None
        self._is_signalled = False

    def __call__(self, node: Node) -> None:
        """Register the node that is now running, and stop it if a signal has already arrived."""
        self._node = node
        for signal_number in (signal.SIGTERM, signal.SIGINT):
            asyncio.get_running_loop().add_signal_handler(signal_number, self._stop)
        if self._is_signalled:
            node.stop()

    def _stop(self) -> None:
        self._is_signalled = True
        if self._node is not None:
            self._node.stop()
