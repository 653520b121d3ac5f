"""Write plain HTML pages that show the files and folders to which the manual links.

They are not Sphinx pages, so source code stays out of the search and adds little to the build time.
"""

import shutil
from functools import cache
from html import escape
from pathlib import Path
from typing import Final
from urllib.parse import quote

from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexer import Lexer
from pygments.lexers import TextLexer, find_lexer_class_for_filename

from docs._tools.site_sources import ROOT, locate_on_site

_MAX_SHOWN_BYTES: Final = 200_000
_PAGE: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{name} - ipchain</title>
<link rel="stylesheet" href="{root}_static/pygments.css">
<style>body {{ font-family: sans-serif; margin: 1.5rem }} pre {{ overflow-x: auto; padding: 1rem }}</style>
<body data-theme="light">
<a href="{root}index.html">ipchain manual</a>
<h1>{name}</h1>
{content}
</html>
"""


def write_view(path: Path, site: Path) -> None:
    """Write the view of a file, with a copy to download, or the list of a folder, with views of its files."""
    place = locate_on_site(path)
    copy = site / place
    copy.parent.mkdir(parents=True, exist_ok=True)

    if path.is_dir():
        children = sorted(child for child in path.iterdir() if not child.name.startswith((".", "__pycache__")))
        content = f"<ul>{''.join(map(_format_list_item, children))}</ul>"
        for file in filter(Path.is_file, children):
            write_view(file, site)
    else:
        shutil.copyfile(path, copy)
        content = f'<p><a download href="{quote(path.name)}">Download</a></p>{_format_source(path)}'

    name = escape(path.relative_to(ROOT).as_posix())
    page = _PAGE.format(name=name, root="../" * place.count("/"), content=content)
    (site / f"{place}.html").write_text(page, encoding="utf-8")


def _format_list_item(path: Path) -> str:
    if path.is_dir():
        return f"<li>{escape(path.name)}/</li>"
    return f'<li><a href="{quote(path.parent.name)}/{quote(path.name)}.html">{escape(path.name)}</a></li>'


def _format_source(file: Path) -> str:
    """Highlight a file. The result is empty for a large or binary file."""
    if file.stat().st_size > _MAX_SHOWN_BYTES:
        return ""
    try:
        text = file.read_text(encoding="utf-8")
    except UnicodeDecodeError:
        return ""
    return str(highlight(text, _find_lexer(file.suffix), HtmlFormatter()))


@cache  # Pygments searches all installed packages each time
def _find_lexer(suffix: str) -> Lexer:
    lexer_class = find_lexer_class_for_filename(f"file{suffix}") or TextLexer
    return lexer_class()
