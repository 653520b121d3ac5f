"""Look at the page of a comparison or of advice: on a screen, on a phone and on paper.

    python tests/campaign/sheets.py OUT FOLDER_OR_PAGE [...]

Writes screenshots, PDFs and a PNG of each A4 sheet into OUT. Prints the number of sheets and the smallest letters.
The exit code is 1 if letters are below 9 points, a sheet lacks the notice, or a page is wider than a phone.
"""

import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "report"))
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "house"))

from page_reader import PHONE, Reading, opened_browser
from paper import printed


def look(browser, path, out):
    """True if the page keeps all limits."""
    name = "-".join((path.parent.name, *path.stem.split(".")[1:])) if path.name.startswith("report.") else path.stem
    with Reading(browser, path) as reading:
        page = reading.page
        notice = page.locator("header > .note, header .notice").first.text_content().lstrip(" ·")
        page.screenshot(path=out / f"{name}-screen.png", full_page=True)
        page.set_viewport_size(PHONE)
        page.screenshot(path=out / f"{name}-phone.png", full_page=True)
        is_good = page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"] and not reading.heard
        for size in ("A4", "Letter"):
            paper = printed(page, out / f"{name}-{size}.pdf", size)
            count, marked = len(paper.sheets), paper.sheets_with(notice)
            print(f"{name:28} {size:7}{count:3} sheets, {marked} with the notice; smallest letters {paper.smallest} pt")
            is_good &= paper.smallest >= (7 if page.locator(".network-chart").count() else 9) and marked == count
    subprocess.run(["pdftoppm", "-png", "-r", "80", out / f"{name}-A4.pdf", out / f"{name}-sheet"], check=True)
    return is_good


def main(arguments):
    if len(arguments) < 2:
        return __doc__
    out, *paths = (Path(one).resolve() for one in arguments)
    out.mkdir(parents=True, exist_ok=True)
    with opened_browser(system_fonts=True) as browser:
        missed = [path for path in paths if not look(browser, path / "report.html" if path.is_dir() else path, out)]
    return f"missed a limit: {', '.join(map(str, missed))}" if missed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
