"""Drive a real `ipchain run --watch` through a pipe."""

import queue
import signal
import subprocess
import sys
import threading
from contextlib import contextmanager

from tests.support.cli.commands import environment

MAX_WAIT_S = 120


class Watch:
    def __init__(self, child):
        self.child = child
        self._lines = queue.SimpleQueue()
        threading.Thread(target=self._collect_lines, daemon=True).start()

    def _collect_lines(self):
        for line in self.child.stdout:
            self._lines.put(line)
        self._lines.put(None)

    def read_until(self, text):
        """Return the output up to the next line with this text, or up to the end if the text is None."""
        output = ""
        while (line := self._lines.get(timeout=MAX_WAIT_S)) is not None:
            output += line
            if text is not None and text in line:
                return output
        assert text is None, output
        return output

    def read_run(self):
        """Return the output up to the point at which the command waits again."""
        return self.read_until("Ctrl-C")

    def interrupt(self):
        """Press Ctrl-C, and return the exit code and the remaining output."""
        self.child.send_signal(signal.SIGINT)
        output = self.read_until(None)
        return self.child.wait(MAX_WAIT_S), output


@contextmanager
def start_watch(*words, cwd, **variables):
    with subprocess.Popen(
        [sys.executable, "-m", "ipchain", "run", "--watch", *words],
        cwd=cwd,
        env=environment(**{"COLUMNS": "500", "PYTHONUNBUFFERED": ""} | variables),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        # A shell's background jobs inherit an ignored SIGINT.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509
    ) as child:
        try:
            yield Watch(child)
        finally:
            child.kill()


def save_by_replacing(file, text):
    """Save as many editors do: write a temporary file, and rename it."""
    temporary = file.with_name(f".{file.name}.tmp")
    temporary.write_text(text, encoding="utf-8")
    temporary.replace(file)
