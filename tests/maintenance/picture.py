"""Renew the manual's pictures of the demo's terminal and report: `make docs` runs this."""

import hashlib
import io
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import zlib
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.support.paths import ROOT

PICTURE = ROOT / "docs" / "images" / "report.png"
TERMINAL_PICTURE = ROOT / "docs" / "images" / "terminal.png"
IPCHAIN = Path(sys.executable).with_name("ipchain")
PAGE = "runs/latest/report.html"
DEMO = (IPCHAIN, "run", "tour", "--signatures", "ed25519")
TERMINAL_HTML = (
    '<pre style="display: inline-block; margin: 0; padding: 1em 1.2em; width: 80ch; background: {background};'
    " color: {foreground}; font: 14px/1.3 'DejaVu Sans Mono', monospace\">{code}</pre>"
)


def build_environment():
    ours = {name: value for name, value in os.environ.items() if not name.startswith(("CI", "GITHUB", "IPCHAIN"))}
    return ours | {"COLUMNS": "80", "PATH": str(IPCHAIN.parent), "TERM": "xterm", "NO_COLOR": ""}


def run_demo(folder):
    """Return what the demo prints at 80 columns. Its files are in `folder`."""
    return subprocess.run(
        DEMO, cwd=folder, env=build_environment(), capture_output=True, text=True, check=True, timeout=120
    ).stdout


def run_demo_in_terminal(folder):
    """Return what the demo leaves in a terminal, with the escape codes of its colours."""
    screen, device = os.openpty()
    output = b""
    with subprocess.Popen(DEMO, cwd=folder, env=build_environment(), stdout=device), suppress(OSError):
        os.close(device)
        while chunk := os.read(screen, 4096):
            output += chunk
    os.close(screen)
    after_progress_bar = re.split(r"\x1b\[2?K", output.decode())[-1]
    return after_progress_bar.replace("\r", "")


def excerpt(output):
    """Cut the last lines, which have the version and paths."""
    return re.sub(r"^  ipchain \d.*", "  ...\n", output, flags=re.MULTILINE | re.DOTALL)


def words_of(folder):
    """A digest of the words on the page's first screen. The picture carries it: pixels differ with the fonts."""
    page = (Path(folder) / PAGE).read_text(encoding="utf-8")
    words = re.sub(r"<[^>]*>", " ", page[page.index("<header>") : page.index('<div id="grounds"')]).split()
    return b"words\0" + hashlib.sha256(" ".join(words).encode()).hexdigest().encode()


def digest_output(output):
    """A digest of the demo's output. The picture of the terminal carries it."""
    return b"output\0" + hashlib.sha256(excerpt(output).encode()).hexdigest().encode()


@contextmanager
def open_browser():
    from playwright.sync_api import sync_playwright

    with sync_playwright() as playwright:
        names = ("chromium", "chromium-browser", "google-chrome", "chromium-headless-shell")
        path = next(filter(None, map(shutil.which, names)), None)
        yield playwright.chromium.launch(executable_path=path, args=["--no-sandbox", "--disable-lcd-text"])


def add_text_chunk(png, text):
    """Add a text chunk before the end of a PNG (PNG, section 11.3.4.3)."""
    chunk = b"tEXt" + text
    return png[:-12] + struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) + png[-12:]


def draw_report(browser, folder):
    """Return the report's first screen as a PNG, with the digest of its words."""
    page = browser.new_page(viewport={"width": 1366, "height": 1000})
    page.goto((Path(folder) / PAGE).as_uri())
    height = page.locator("#grounds").bounding_box()["y"] - 4
    png = page.screenshot(clip={"x": 0, "y": 0, "width": 1366, "height": height})
    return add_text_chunk(png, words_of(folder))


def draw_terminal(browser, output):
    """Return the output of a terminal as a PNG, with its digest."""
    from rich.console import Console
    from rich.terminal_theme import TerminalTheme
    from rich.text import Text

    colours = [(0, 0, 0), (255, 123, 114), (110, 214, 138), (232, 193, 92), (121, 184, 255), (210, 168, 255)]
    theme = TerminalTheme((16, 22, 30), (222, 228, 235), [*colours, (110, 190, 245), (222, 228, 235)])
    text = Text.from_ansi(output)
    console = Console(file=io.StringIO(), record=True, soft_wrap=True)
    console.print(Text.assemble(("$ make demo\n", "dim"), text), end="")

    page = browser.new_page(device_scale_factor=1.5)
    page.set_content(console.export_html(theme=theme, code_format=TERMINAL_HTML, inline_styles=True))
    return add_text_chunk(page.locator("pre").screenshot(), digest_output(text.plain))


def renew():
    """Write today's pictures. This needs Chromium."""
    with tempfile.TemporaryDirectory() as folder, open_browser() as browser:
        output = run_demo_in_terminal(folder)
        TERMINAL_PICTURE.write_bytes(draw_terminal(browser, output))
        PICTURE.write_bytes(draw_report(browser, folder))


if __name__ == "__main__":
    renew()
