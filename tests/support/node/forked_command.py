"""`python -m ipchain WORDS` as a process of its own, forked from a server that has done the imports.

Imports and the law are most of a short command and of an office's start, and the tests make hundreds of both.
Everything else is the same: arguments, environment, folder, streams, signals and the exit code.
Two servers take turns, so that offices differ in their hash seeds. Tests of the start itself use `subprocess`.
"""

import atexit
import gc
import json
import os
import select
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress
from functools import cache
from importlib import import_module
from itertools import cycle
from pathlib import Path
from tempfile import TemporaryFile

PRELOADED = (
    "cli.app",
    "cli.offices.consortium",
    "cli.offices.network",
    "cli.offices.node",
    "cli.offices.replay",
    "consensus.raft.core",
    "tools.gateway.command",
    "tools.gateway.server",
)
"""Of `ipchain`. A command imports whatever else it needs."""

USUAL_OFFICES = "ipchain: 1\ntitle: Usual offices\noffices: [AU, EM, JP, RU]\n"
"""A scenario that the server loads, which fills the caches of the law."""

READ_AT_START = ("PYTHON", "LANG", "LC_", "TZ")
"""Variables that a fork cannot change."""


class Forked:
    """A running command, with the methods of `subprocess.Popen` that wait for it and end it."""

    def __init__(self, *words, stdout, stderr, cwd=".", env=None):
        self.args, self.returncode = [str(word) for word in words], None
        env = dict(os.environ if env is None else env)
        request = json.dumps((self.args, str(Path(cwd).resolve()), env)).encode()
        server = next(_servers(tuple(sorted(item for item in env.items() if item[0].startswith(READ_AT_START)))))
        self._news, theirs = os.pipe()
        try:
            # One byte and a file keep requests apart on a stream: macOS has no SOCK_SEQPACKET.
            with TemporaryFile() as request_file:
                request_file.write(request)
                request_file.seek(0)
                socket.send_fds(server, [b"!"], [request_file.fileno(), theirs, stdout.fileno(), stderr.fileno()])
        finally:
            os.close(theirs)
        self.pid = self._next_number()

    def _next_number(self):
        number = os.read(self._news, 4)
        assert number, "the server of forked commands has ended"
        return int.from_bytes(number, signed=True)

    def poll(self, timeout=0):
        if self.returncode is None and select.select([self._news], [], [], timeout)[0]:
            self.returncode = self._next_number()
            os.close(self._news)
        return self.returncode

    def wait(self, timeout=None):
        if self.poll(timeout) is None:
            raise subprocess.TimeoutExpired(self.args, timeout)
        return self.returncode

    def send_signal(self, number):
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def terminate(self):
        self.send_signal(signal.SIGTERM)

    def kill(self):
        self.send_signal(signal.SIGKILL)


def run_forked(*words, timeout=None, **how):
    """As `subprocess.run` with captured text."""
    with TemporaryFile("w+", encoding="utf-8") as out, TemporaryFile("w+", encoding="utf-8") as err:
        process = Forked(*words, stdout=out, stderr=err, **how)
        try:
            process.wait(timeout)
        finally:
            process.kill()
            process.wait()
        out.seek(0)
        err.seek(0)
        return subprocess.CompletedProcess(process.args, process.returncode, out.read(), err.read())


def fork_or_spawn(command, *arguments, spawn=subprocess.Popen, **how):
    """As `subprocess.Popen`, but fork `python -m ipchain WORDS` if its output goes to a file."""
    words = [] if isinstance(command, str) else [word for word in command if word != "-P"]
    if words[:3] != [sys.executable, "-m", "ipchain"] or not hasattr(how.get("stdout"), "fileno"):
        return spawn(command, *arguments, **how)

    env = dict(how.pop("env", os.environ))
    if env.get("PYTHONPATH") == str(Path(__file__).parents[3]):
        del env["PYTHONPATH"]  # this checkout has its servers already
    return Forked(*words[3:], env=env, **how)


_until_exit = ExitStack()
atexit.register(_until_exit.close)


@cache
def _servers(variables):
    """Sockets of the servers for these variables, in turn. A server starts when its turn first comes."""
    return cycle(_server(dict(variables)) for _ in range(2))


def _server(variables):
    others = {name: value for name, value in os.environ.items() if not name.startswith(READ_AT_START)}
    ours, theirs = socket.socketpair()
    with theirs:
        server = subprocess.Popen((sys.executable, "-P", __file__), stdin=theirs, env=others | variables)
    _until_exit.enter_context(server)
    _until_exit.callback(server.kill)  # a fork of this process may hold the socket open
    return _until_exit.enter_context(ours)


# ---- the server ------------------------------------------------------------------------------------------------------


def _serve():
    """Fork a watcher for each request until the socket closes. Returns only in a command's process, set up for it."""
    with socket.socket(fileno=os.dup(0)) as requests:
        while True:
            _, descriptors, *_ = socket.recv_fds(requests, 1, 4)
            with suppress(ChildProcessError):
                while os.waitpid(-1, os.WNOHANG)[0]:
                    pass
            if not descriptors:
                os._exit(0)
            if not os.fork():
                break
            for descriptor in descriptors:
                os.close(descriptor)

    request, news, out, err = descriptors
    for old, new in ((os.open(os.devnull, os.O_RDONLY), 0), (out, 1), (err, 2)):
        os.dup2(old, new)
        os.close(old)
    if pid := os.fork():
        _watch(pid, news)
    os.close(news)
    with os.fdopen(request, "rb") as request_file:
        sys.argv[1:], cwd, env = json.load(request_file)
    os.chdir(cwd)
    os.environ.clear()
    os.environ.update(env)
    # The old streams believe what was true of the server's: whether they are terminals, and can seek.
    sys.stdin = open(0, closefd=False)  # noqa: SIM115
    for name, descriptor in (("stdout", 1), ("stderr", 2)):
        old = getattr(sys, name)
        setattr(sys, name, open(descriptor, "w", 1, old.encoding, old.errors, closefd=False))  # noqa: SIM115


def _watch(pid, news):
    """Tell the pid, then the exit code."""
    try:
        os.write(news, pid.to_bytes(4, signed=True))
        os.write(news, os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]).to_bytes(4, signed=True))
    finally:
        os._exit(0)


if __name__ == "__main__":
    from ipchain.__main__ import main
    from ipchain.scenario.loader import parse

    gc.disable()
    for name in PRELOADED:
        import_module(f"ipchain.{name}")
    parse(USUAL_OFFICES, "usual")
    gc.freeze()
    gc.enable()
    _serve()
    sys.exit(main())
