"""The configuration of Sphinx. Build with `make site`, which first prepares the sources."""

import gc
from pathlib import Path

from ipchain.version import VERSION

# The pages are large trees that stay in memory, so frequent garbage collection only costs time.
gc.set_threshold(500_000)

project = "ipchain"
release = VERSION
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.napoleon"]

# A linked README need not be in the navigation. A test checks that every page of the manual is.
suppress_warnings = ["toc.not_included"]
smartquotes = False  # it would turn the hyphens of --strict into a dash
myst_heading_anchors = 5
# `site:` marks a relative link to a file that is added after the build.
myst_url_schemes = {"http": None, "https": None, "mailto": None, "site": "{{path}}"}

default_role = "code"
autodoc_default_options = {"members": True}
autodoc_member_order = "bysource"
autodoc_preserve_defaults = True
autodoc_typehints = "description"
autodoc_typehints_description_target = "documented_params"
napoleon_numpy_docstring = False
napoleon_use_ivar = True
python_use_unqualified_type_names = True
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_title = f"ipchain {VERSION}"
html_static_path = ["_tools/site.css"]
html_css_files = ["site.css"]
html_search_scorer = str(Path(__file__).parent / "_tools" / "search_scorer.js")
html_copy_source = False
html_domain_indices = False
html_use_index = False
html_show_copyright = False
html_show_sphinx = False
