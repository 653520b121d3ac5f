"""The same fonts for Chromium on every machine.

Line breaks and page counts depend on the font. Chromium also prints CFF and variable fonts, such as Noto Sans CJK, as
Type 3 fonts, for which Poppler reports no usable size.
"""

import os
import tempfile
from contextlib import contextmanager
from importlib.util import find_spec
from pathlib import Path

FILES = ("Sans", "Sans-Bold", "Sans-Oblique", "Sans-BoldOblique", "SansMono", "SansMono-Bold")
"""Of DejaVu, which matplotlib ships."""

CONFIGURATION = """\
<fontconfig>
  <dir>{folder}</dir>
  <cachedir>{folder}/cache</cachedir>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
  <match><edit name="family" mode="append_last"><string>DejaVu Sans</string></edit></match>
  <match><edit name="hintstyle" mode="append"><const>hintslight</const></edit></match>
</fontconfig>
"""


@contextmanager
def fixed_fonts():
    """Yield an environment in which fontconfig finds only DejaVu Sans and DejaVu Sans Mono."""
    source = Path(find_spec("matplotlib").origin).parent / "mpl-data" / "fonts" / "ttf"
    with tempfile.TemporaryDirectory() as folder:
        for name in FILES:
            Path(folder, f"DejaVu{name}.ttf").symlink_to(source / f"DejaVu{name}.ttf")
        configuration = Path(folder, "fonts.conf")
        configuration.write_text(CONFIGURATION.format(folder=folder), encoding="utf-8")
        yield {**os.environ, "FONTCONFIG_FILE": str(configuration)}
