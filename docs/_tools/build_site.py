"""Build the manual as a static website in dist/site, with warnings as errors. `make site` runs this."""

import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from docs._tools.site_sources import DOCS, ROOT, write_sources
from docs._tools.source_views import write_view

SITE: Final = ROOT / "dist" / "site"
WORKBENCH: Final = ROOT / "dist" / "workbench"


class SiteError(Exception):
    """Sphinx reported warnings or errors."""


def build_site(site: Path) -> None:
    """Build the site, and replace the folder `site` with it. If Sphinx warns, raise SiteError and leave the folder."""
    has_workbench = (WORKBENCH / "index.html").exists()
    with TemporaryDirectory() as scratch:
        sources = Path(scratch, "sources").resolve()
        output = Path(scratch, "output")
        viewed_paths = write_sources(sources, has_workbench=has_workbench)
        _run_sphinx(sources, output)

        for path in viewed_paths:
            write_view(path, output)
        if has_workbench:
            shutil.copytree(WORKBENCH, output / "workbench")

        shutil.rmtree(site, ignore_errors=True)
        shutil.copytree(output, site)


def _run_sphinx(sources: Path, output: Path) -> None:
    options = ("--quiet", "--fail-on-warning", "--conf-dir", DOCS, "--doctree-dir", sources.with_name("doctrees"))
    command = (sys.executable, "-m", "sphinx", *options, sources, output)
    sphinx = subprocess.run(command, capture_output=True, text=True, check=False)
    if sphinx.returncode:
        # Name the files that the author can edit, not their copies.
        messages = (sphinx.stdout + sphinx.stderr).replace(f"{sources}/repository/", "")
        raise SiteError(messages.replace(str(sources), DOCS.name))


if __name__ == "__main__":
    try:
        build_site(SITE)
    except SiteError as error:
        sys.exit(f"{error}The site was not built.")
    print(f"{SITE.relative_to(ROOT)}/index.html is ready")
