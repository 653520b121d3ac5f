"""Prints an open page, and reads the sheets back with Poppler."""

import re
import subprocess
from dataclasses import dataclass
from html import unescape
from unicodedata import normalize

from tests.support.requirements import require


@dataclass(frozen=True)
class Paper:
    """The text of each sheet without spaces, and the size of the smallest letters, to a third of a point."""

    sheets: tuple[str, ...]
    smallest: float

    def sheets_with(self, text):
        return sum(squeezed(text) in sheet for sheet in self.sheets)


def squeezed(text):
    return "".join(normalize("NFKC", text).split())


def printed(page, path, size="A4"):
    """Print to `path`. What is too wide makes the browser shrink everything, which shows in the size of the letters."""
    pdftohtml = require("pdftohtml")
    page.pdf(path=path, format=size, print_background=True)
    command = [pdftohtml, "-xml", "-stdout", "-i", "-zoom", "3", "-noroundcoord", str(path)]
    xml = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    sheets = tuple(squeezed(unescape(re.sub(r"<[^>]*>", "", one))) for one in re.findall(r"(?s)<page .*?</page>", xml))
    # Only embedded fonts count: for letters that the browser made bold itself, Poppler guesses a size.
    return Paper(sheets, round(min(map(int, re.findall(r'<fontspec id="\d+" size="(\d+)" family="\w+\+', xml))) / 3, 1))
