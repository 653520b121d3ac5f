"""The pytest plugin that collects scenarios as tests. Nothing else imports this package. Read `plugin` first."""

import sys

from ipchain.testing.plain_imports import PlainImportFinder

# pytest has installed its finder by now, and a hook would come only after the plugin's own imports.
sys.meta_path.insert(0, PlainImportFinder())
