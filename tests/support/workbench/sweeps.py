"""Marks the cases of a sweep that only `make release-check` runs. They may use the whole gallery."""

import pytest


def broad(*values, **options):
    return pytest.param(*values, marks=pytest.mark.broad, **options)
