"""Renew the manual's screenshots of the workbench, along the path of docs/tutorial/working-group.md.

After `make workbench`: python -m tests.maintenance.workbench_pictures [FOLDER OF THE BUILD]
"""

import io
import re
import sys
from pathlib import Path

from PIL import Image

from tests.support.paths import ROOT
from tests.support.workbench.users import SITE, Mouse, chromium, served

IMAGES = ROOT / "docs" / "images"
SCREEN = {"width": 1366, "height": 860}
BRIEFING_SCREEN = {"width": 860, "height": 860}
PALETTE_SIZE = 128
QUERY = "priority outage"
SCENARIO = "priority-outage"


def save_screenshot(page, name, height):
    """Save the top of the page. A palette makes the file a third of the size."""
    # The fixed fonts have no Chinese, so the language switch would appear as two empty boxes.
    page.get_by_text("中文", exact=True).evaluate_all("(all) => all.forEach((item) => (item.style.opacity = 0))")
    page.mouse.move(0, 0)
    page.evaluate("() => { document.activeElement.blur(); scrollTo(0, 0); }")
    png = page.screenshot(clip={"x": 0, "y": 0, "width": page.viewport_size["width"], "height": height})
    image = Image.open(io.BytesIO(png)).convert("RGB").quantize(PALETTE_SIZE, Image.Quantize.FASTOCTREE)
    image.save(IMAGES / f"{name}.png", optimize=True)


def photograph_workbench(page):
    user = Mouse(page)
    user.see(".finding")
    save_screenshot(page, "workbench-findings", 860)

    user.type("Search", QUERY)
    user.see(".searching")
    save_screenshot(page, "workbench-search", 400)

    page.locator(f'a[href="#{SCENARIO}"]:visible').first.click()
    user.answer()
    user.hints()
    save_screenshot(page, "workbench", 860)

    page.locator(".but-for button", has_text=re.compile("receipt|dating")).first.click()
    user.see(".what-changed")
    user.answer()
    user.hints()
    save_screenshot(page, "workbench-what-if", 480)


def main():
    site = Path(sys.argv[1]).resolve() if len(sys.argv) > 1 else SITE
    with served(site.parent) as address, chromium() as browser:
        page = browser.new_page(viewport=BRIEFING_SCREEN)
        page.goto(f"{address}briefing.en.html")
        save_screenshot(page, "briefing", 684)

        page.set_viewport_size(SCREEN)
        page.goto(address)
        photograph_workbench(page)


if __name__ == "__main__":
    main()
