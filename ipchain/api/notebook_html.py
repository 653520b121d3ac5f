"""HTML for notebooks: no scripts, and every value escaped.

Styles are inline, because notebooks drop the style sheets of untrusted outputs.
"""

from functools import cache

from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup

from ipchain.sentences.visible_text import escape_controls


def render_notebook_html(template: str, **values: object) -> Markup:
    """Render a template, escaping HTML and control characters in the values."""
    return Markup(_build_environment().get_template(template).render(**values))  # noqa: S704 - escaped by its template


@cache
def _build_environment() -> Environment:
    return Environment(
        loader=PackageLoader("ipchain.api"),
        autoescape=True,
        undefined=StrictUndefined,
        finalize=_make_printable,
        trim_blocks=True,
        lstrip_blocks=True,
    )


def _make_printable(value: object) -> object:
    if isinstance(value, str) and not isinstance(value, Markup):
        return escape_controls(value)
    return "" if value is None else value
