"""The same fonts for Chromium on every machine.

Line breaks and page counts depend on the font. Chromium also prints CFF and variable fonts, such as Noto Sans CJK, as
Type 3 fonts, for which Poppler reports no usable size.
"""

import os
import tempfile
from contextlib import contextmanager
from pathlib import Path

from tests.support.requirements import find_dejavu_fonts, require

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
    """Yield an environment in which fontconfig finds only the DejaVu Sans families."""
    require("dejavu")
    with tempfile.TemporaryDirectory() as folder:
        for name, path in find_dejavu_fonts().items():
            Path(folder, name).symlink_to(path)
        configuration = Path(folder, "fonts.conf")
        configuration.write_text(CONFIGURATION.format(folder=folder), encoding="utf-8")
        yield {**os.environ, "FONTCONFIG_FILE": str(configuration)}
