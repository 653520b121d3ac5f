"""The file of a control socket, which can be deleted with the store just when a backup needs it."""

import os
import socket
from contextlib import suppress
from pathlib import Path

from ipchain.node.control_messages import short_address
from ipchain.node.store_files import read_metadata


class SocketFile:
    """A socket that this process has just bound. Creating it and its methods raise OSError and ComputerError."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._metadata = path.lstat()
        self._parent_metadata = path.absolute().parent.parent.stat()
        self._folder_descriptor = os.open(path.parent, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)

    def prepare_rebind(self) -> bool:
        """Return whether the file is lost and its place is free. Create the folder again if it was deleted.

        A folder that was only moved gets no successor, which would be in its way when it is moved back. If the folder
        above was replaced too, the path belongs to another network.
        """
        folder = self._path.parent.absolute()
        if self._is_own() or not os.path.samestat(self._parent_metadata, folder.parent.stat()):
            return False
        if os.fstat(self._folder_descriptor).st_nlink == 0:
            folder.mkdir(mode=0o700, exist_ok=True)
        return folder.is_dir() and not self._has_listener()

    def remove(self) -> None:
        """Remove the file, unless another process has taken its place."""
        os.close(self._folder_descriptor)
        if self._is_own():
            self._path.unlink(missing_ok=True)

    def _is_own(self) -> bool:
        current = read_metadata(self._path)
        return current is not None and os.path.samestat(current, self._metadata)

    def _has_listener(self) -> bool:
        with socket.socket(socket.AF_UNIX) as probe, short_address(self._path) as address:
            probe.setblocking(False)
            with suppress(FileNotFoundError, ConnectionRefusedError):
                probe.connect(address)
                return True
        return False
