"""Renew the demo's output in the manual and the picture of its report: `make docs` runs this."""

import hashlib
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
INSTALL_PAGE = ROOT / "docs" / "install.md"
PICTURE = ROOT / "docs" / "images" / "report.png"
IPCHAIN = Path(sys.executable).with_name("ipchain")
OUTPUT = re.compile(r"(```console\n\$ ipchain run tour --signatures ed25519\n)(.*?)(```)", re.DOTALL)
PAGE = "runs/latest/report.html"


def in_document():
    """The output that the manual shows."""
    return OUTPUT.search(INSTALL_PAGE.read_text(encoding="utf-8"))[2]


def run_demo(folder):
    """Return what the demo prints at 100 columns. Its files are in `folder`."""
    ours = {name: value for name, value in os.environ.items() if not name.startswith(("CI", "GITHUB", "IPCHAIN"))}
    environment = ours | {"COLUMNS": "100", "PATH": str(IPCHAIN.parent)}
    command = [IPCHAIN, "run", "tour", "--signatures", "ed25519"]
    return subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=True, timeout=120
    ).stdout


def excerpt(output):
    """Cut the last lines, which have the wall-clock time and paths."""
    return re.sub(r"^  ipchain \d.*", "  ...\n", output, flags=re.MULTILINE | re.DOTALL)


def words_of(folder):
    """A digest of the words on the page's first screen. The picture carries it: pixels differ with the fonts."""
    page = (Path(folder) / PAGE).read_text(encoding="utf-8")
    words = re.sub(r"<[^>]*>", " ", page[page.index("<header>") : page.index('<div id="grounds"')]).split()
    return b"words\0" + hashlib.sha256(" ".join(words).encode()).hexdigest().encode()


def picture_of(folder):
    """The first screen as a PNG, with the digest of its words in a text chunk (PNG, section 11.3.4.3)."""
    from playwright.sync_api import sync_playwright

    with sync_playwright() as playwright:
        names = ("chromium", "chromium-browser", "google-chrome", "chromium-headless-shell")
        path = next(filter(None, map(shutil.which, names)), None)
        browser = playwright.chromium.launch(executable_path=path, args=["--no-sandbox", "--disable-lcd-text"])
        page = browser.new_page(viewport={"width": 1366, "height": 1000})
        page.goto((Path(folder) / PAGE).as_uri())
        height = page.locator("#grounds").bounding_box()["y"] - 4
        png = page.screenshot(clip={"x": 0, "y": 0, "width": 1366, "height": height})
    chunk = b"tEXt" + words_of(folder)
    return png[:-12] + struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) + png[-12:]


def renew():
    """Write today's output, if it differs from that in the manual, and today's picture. This needs Chromium."""
    with tempfile.TemporaryDirectory() as folder:
        real = excerpt(run_demo(folder))
        PICTURE.write_bytes(picture_of(folder))
    if real != in_document():
        text = INSTALL_PAGE.read_text(encoding="utf-8")
        INSTALL_PAGE.write_text(OUTPUT.sub(lambda found: found[1] + real + found[3], text), encoding="utf-8")
        print("install.md: output renewed")


if __name__ == "__main__":
    renew()
